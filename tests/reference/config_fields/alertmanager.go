package main

import (
	"reflect"

	"github.com/prometheus/alertmanager/config"
)

func roots() []any { return []any{config.Config{}} }

func inlined(reflect.Type) string { return "" }
