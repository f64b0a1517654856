// Command fields prints the fields of the objects that kube-apiserver keeps in etcd: their numbers in protobuf and
// their names in JSON. The core reads objects by this table (core/base/src/kubernetes/fields.txt).
//
// A line is a type and its fields. A field is `number name type`, with these marks before its type: `[]` for a list,
// `{}` for a map from names, `?` if JSON leaves out the field's zero value. Types in small letters are scalars. The
// fields of a field with the name `.` stand in JSON beside the others.
package main

import (
	"fmt"
	"reflect"
	"sort"
	"strings"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes/scheme"
)

// Types that JSON writes in a way of their own.
var special = map[reflect.Type]string{
	reflect.TypeFor[metav1.Time]():          "time",
	reflect.TypeFor[metav1.MicroTime]():     "microtime",
	reflect.TypeFor[metav1.FieldsV1]():      "json",
	reflect.TypeFor[runtime.RawExtension](): "json",
	reflect.TypeFor[resource.Quantity]():    "quantity",
	reflect.TypeFor[intstr.IntOrString]():   "intorstring",
	reflect.TypeFor[metav1.Duration]():      "duration",
}

type table map[reflect.Type]string

func main() {
	types := table{}
	var roots []string
	known := scheme.Scheme.AllKnownTypes()
	for kind, object := range known {
		if isStored(kind, object, known) {
			types.add(object)
			roots = append(roots, fmt.Sprintf("%s %s = %s", kind.GroupVersion(), kind.Kind, name(object)))
		}
	}
	lines := roots
	for _, line := range types {
		if line != "" {
			lines = append(lines, line)
		}
	}
	sort.Strings(lines)
	for _, line := range lines {
		fmt.Println(line)
	}
}

// isStored tells objects with a name from lists, options and answers, and stable versions from previews.
func isStored(kind schema.GroupVersionKind, object reflect.Type, known map[schema.GroupVersionKind]reflect.Type) bool {
	_, hasName := object.FieldByName("ObjectMeta")
	_, hasList := known[kind.GroupVersion().WithKind(kind.Kind+"List")]
	isPreview := strings.Contains(kind.Version, "alpha") || strings.Contains(kind.Version, "beta")
	return hasName && hasList && !isPreview
}

func name(of reflect.Type) string {
	path := strings.Split(of.PkgPath(), "/")
	return strings.Join(path[len(path)-2:], "/") + "." + of.Name()
}

func (types table) add(of reflect.Type) {
	if _, isKnown := types[of]; isKnown {
		return
	}
	types[of] = ""
	line := name(of) + ":"
	for i := range of.NumField() {
		field := of.Field(i)
		// `protobuf:"bytes,1,opt,name=metadata"`
		parts := strings.Split(field.Tag.Get("protobuf"), ",")
		if len(parts) < 2 {
			continue
		}
		json, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		if json == "" && field.Anonymous {
			json = "."
		}
		line += fmt.Sprintf(" %s %s %s", parts[1], json, types.shape(field.Type, strings.Contains(options, "omitempty")))
	}
	types[of] = line
}

func (types table) shape(of reflect.Type, omitsZero bool) string {
	if text, isSpecial := special[of]; isSpecial {
		return text
	}
	mark := ""
	if omitsZero {
		mark = "?"
	}
	switch of.Kind() {
	case reflect.Pointer:
		// A field that is there was set.
		return types.shape(of.Elem(), false)
	case reflect.Slice:
		if of.Elem().Kind() == reflect.Uint8 {
			return mark + "bytes"
		}
		return "[]" + types.shape(of.Elem(), false)
	case reflect.Map:
		return "{}" + types.shape(of.Elem(), false)
	case reflect.Struct:
		types.add(of)
		return name(of)
	case reflect.String:
		return mark + "string"
	case reflect.Bool:
		return mark + "bool"
	case reflect.Int32, reflect.Int64:
		return mark + "int"
	case reflect.Float64:
		return mark + "double"
	}
	panic(fmt.Sprintf("%v has no shape", of))
}
