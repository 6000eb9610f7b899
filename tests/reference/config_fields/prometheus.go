package main

import (
	"reflect"
	_ "unsafe"

	"github.com/prometheus/prometheus/config"
	"github.com/prometheus/prometheus/discovery"
	_ "github.com/prometheus/prometheus/plugins"
)

// Each discovery mechanism registers its field when the program starts.
//
//go:linkname configFields github.com/prometheus/prometheus/discovery.configFields
var configFields []reflect.StructField

func roots() []any { return []any{config.ScrapeConfig{}, config.AlertmanagerConfig{}} }

func inlined(t reflect.Type) string {
	if t != reflect.TypeOf(discovery.Configs{}) {
		return ""
	}
	structs["discovery.Configs"] = map[string]string{}
	for _, field := range configFields {
		add(structs["discovery.Configs"], field)
	}
	return "discovery.Configs"
}
