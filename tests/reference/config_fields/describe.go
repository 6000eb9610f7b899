// Prints the YAML fields of a configuration type as JSON. It is run with alertmanager.go or prometheus.go, which define
// roots() and inlined().
package main

import (
	"encoding/json"
	"os"
	"reflect"
	"strings"
)

// By the name of each struct, the type of each field. "<<" lists the structs whose fields are inlined.
var structs = map[string]map[string]string{}

func name(t reflect.Type) string {
	path := strings.Split(t.PkgPath(), "/")
	if len(path) > 1 && path[len(path)-1] == "config" {
		return path[len(path)-2] + "." + t.Name()
	}
	return t.String()
}

func decodesItself(t reflect.Type) bool {
	_, yaml := reflect.PointerTo(t).MethodByName("UnmarshalYAML")
	_, text := reflect.PointerTo(t).MethodByName("UnmarshalText")
	return yaml || text || t.String() == "time.Duration"
}

func hasTags(t reflect.Type) bool {
	for i := 0; t.Kind() == reflect.Struct && i < t.NumField(); i++ {
		if t.Field(i).Tag.Get("yaml") != "" {
			return true
		}
	}
	return false
}

func describe(t reflect.Type) string {
	switch {
	case t.Kind() == reflect.Pointer:
		return describe(t.Elem())
	case decodesItself(t) && !hasTags(t):
		return name(t)
	case t.Kind() == reflect.Slice:
		return "[]" + describe(t.Elem())
	case t.Kind() == reflect.Map:
		return "map[" + describe(t.Key()) + "]" + describe(t.Elem())
	case t.Kind() != reflect.Struct:
		return t.Kind().String()
	}
	if structs[name(t)] == nil {
		structs[name(t)] = map[string]string{}
		for i := 0; i < t.NumField(); i++ {
			add(structs[name(t)], t.Field(i))
		}
	}
	return name(t)
}

func add(fields map[string]string, field reflect.StructField) {
	key, options, _ := strings.Cut(field.Tag.Get("yaml"), ",")
	switch more := inlined(field.Type); {
	case more != "":
		fields["<<"] = strings.TrimSpace(fields["<<"] + " " + more)
	case strings.Contains(options, "inline"):
		fields["<<"] = strings.TrimSpace(fields["<<"] + " " + describe(field.Type))
	case key == "-" || !field.IsExported():
	case key == "":
		fields[strings.ToLower(field.Name)] = describe(field.Type)
	default:
		fields[key] = describe(field.Type)
	}
}

func main() {
	for _, root := range roots() {
		describe(reflect.TypeOf(root))
	}
	if err := json.NewEncoder(os.Stdout).Encode(structs); err != nil {
		panic(err)
	}
}
