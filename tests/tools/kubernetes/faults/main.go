// Command faults writes objects by the API of Kubernetes while leaders of its etcd die and networks split. At the end,
// every write that was answered has to be there, and a watch must have seen every change once and in order.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	core "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	typed "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
	watchtools "k8s.io/client-go/tools/watch"
)

const (
	writers = 3
	// The objects have this label, so that later runs do not see those of earlier ones.
	label = "glassraft-run"
	field = "count"
	// An annotation of the last change, which does not count.
	last = "glassraft-last"
)

// Faults and their ends take turns.
var faults = []string{"kill leader", "restart all", "partition leader | rest", "heal"}

// How long each of them lasts.
const turn = 4500 * time.Millisecond

// lab sends console lines to the cluster below Kubernetes.
type lab struct{ address, token string }

func (lab lab) run(line string) error {
	request, err := http.NewRequest(http.MethodPost, lab.address+"/lab?strict=yes", strings.NewReader(line))
	if err != nil {
		return err
	}
	request.Header.Set("Authorization", "Bearer "+lab.token)
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	if err == nil && response.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", line, text)
	}
	return err
}

// writes is what one writer knows of its object.
type writes struct {
	// The counts whose writes were answered.
	answered []int
	longest  time.Duration
	// How often each error was seen.
	errors map[string]int
}

// write counts upwards in an object until the time is over. After an error it reads what is there, as a controller does.
func write(ctx context.Context, maps typed.ConfigMapInterface, name, run string) writes {
	known := writes{errors: map[string]int{}}
	var object *core.ConfigMap
	for next := 1; ctx.Err() == nil; {
		// An answer that comes after the end counts, too.
		call, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
		began := time.Now()
		var changed *core.ConfigMap
		var err error
		if object == nil {
			fresh := core.ConfigMap{ObjectMeta: meta.ObjectMeta{Name: name, Labels: map[string]string{label: run}}}
			fresh.Data = map[string]string{field: strconv.Itoa(next)}
			changed, err = maps.Create(call, &fresh, meta.CreateOptions{})
		} else {
			object.Data[field] = strconv.Itoa(next)
			changed, err = maps.Update(call, object, meta.UpdateOptions{})
		}
		known.longest = max(known.longest, time.Since(began))
		if err == nil {
			known.answered = append(known.answered, next)
			object = changed
		} else {
			known.errors[err.Error()]++
			// Whether it was written is not known, so the next count must be another one.
			if found, err := maps.Get(call, name, meta.GetOptions{}); err == nil {
				object = found
			}
		}
		next++
		cancel()
	}
	return known
}

// changes is what a watch has reported.
type changes struct {
	// The counts of each object.
	seen map[string][]int
	// The counts of each object that are missing because the objects were listed again.
	skipped map[string]map[int]bool
	// How often that was.
	lists int
	// The objects that had their last change.
	complete map[string]bool
}

// add takes an object that a watch has reported, or that was listed.
func (changes *changes) add(object *core.ConfigMap, isListed bool) error {
	name := object.Name
	if object.Annotations[last] != "" {
		changes.complete[name] = true
		if !isListed {
			return nil
		}
	}
	count, err := strconv.Atoi(object.Data[field])
	if err != nil {
		return err
	}
	if isListed {
		newest := 0
		if seen := changes.seen[name]; len(seen) > 0 {
			newest = seen[len(seen)-1]
		}
		if count == newest {
			return nil
		}
		for missing := newest + 1; missing < count; missing++ {
			changes.skipped[name][missing] = true
		}
	}
	changes.seen[name] = append(changes.seen[name], count)
	return nil
}

// follow watches the objects until each has had its last change. Kubernetes forgets its history when its own watch ends,
// because a member of etcd knows no leader. Then the objects are listed, as by every client.
func follow(ctx context.Context, maps typed.ConfigMapInterface, names []string, run, from string) (*changes, error) {
	options := meta.ListOptions{LabelSelector: label + "=" + run}
	lister := &cache.ListWatch{WatchFuncWithContext: func(ctx context.Context, given meta.ListOptions) (watch.Interface, error) {
		given.LabelSelector = options.LabelSelector
		return maps.Watch(ctx, given)
	}}
	known := &changes{seen: map[string][]int{}, skipped: map[string]map[int]bool{}, complete: map[string]bool{}}
	for _, name := range names {
		known.skipped[name] = map[int]bool{}
	}
	for {
		watcher, err := watchtools.NewRetryWatcherWithContext(ctx, from, lister)
		if err != nil {
			return nil, err
		}
		for event := range watcher.ResultChan() {
			object, isObject := event.Object.(*core.ConfigMap)
			if !isObject {
				if reason := kerrors.FromObject(event.Object); !kerrors.IsResourceExpired(reason) {
					return nil, fmt.Errorf("the watch ended: %w", reason)
				}
				break
			}
			if err := known.add(object, false); err != nil {
				return nil, err
			}
			if len(known.complete) == len(names) {
				watcher.Stop()
				return known, nil
			}
		}
		list, err := maps.List(ctx, options)
		for err != nil {
			if ctx.Err() != nil {
				return nil, errors.New("the watch did not report the last changes")
			}
			list, err = maps.List(ctx, options)
		}
		known.lists++
		from = list.ResourceVersion
		for _, object := range list.Items {
			if err := known.add(&object, true); err != nil {
				return nil, err
			}
		}
		if len(known.complete) == len(names) {
			return known, nil
		}
	}
}

func main() {
	log.SetFlags(0)
	config := flag.String("kubeconfig", os.Getenv("KUBECONFIG"), "how to reach Kubernetes")
	address := flag.String("lab", "", "the address of the cluster's page")
	token := flag.String("token", "", "its token")
	duration := flag.Duration("duration", time.Minute, "how long to write")
	flag.Parse()
	if err := test(*config, lab{*address, *token}, *duration); err != nil {
		log.Fatal(err)
	}
}

func test(config string, lab lab, duration time.Duration) error {
	rest, err := clientcmd.BuildConfigFromFlags("", config)
	if err != nil {
		return err
	}
	rest.QPS, rest.Burst = 1000, 1000
	client, err := kubernetes.NewForConfig(rest)
	if err != nil {
		return err
	}
	maps := client.CoreV1().ConfigMaps("default")
	list, err := maps.List(context.Background(), meta.ListOptions{})
	if err != nil {
		return err
	}
	run := strconv.FormatInt(time.Now().Unix(), 10)
	var names []string
	for writer := range writers {
		names = append(names, fmt.Sprintf("count-%s-%d", run, writer))
	}

	type followed struct {
		*changes
		err error
	}
	watched := make(chan followed, 1)
	watching, stop := context.WithTimeout(context.Background(), duration+2*time.Minute)
	defer stop()
	go func() {
		changes, err := follow(watching, maps, names, run, list.ResourceVersion)
		watched <- followed{changes, err}
	}()

	writing, end := context.WithTimeout(context.Background(), duration)
	defer end()
	results := make([]writes, writers)
	var group sync.WaitGroup
	for writer, name := range names {
		group.Go(func() { results[writer] = write(writing, maps, name, run) })
	}
	if err := cause(writing, lab); err != nil {
		return err
	}
	group.Wait()

	answered, longest, failures := 0, time.Duration(0), map[string]int{}
	var broken []error
	for writer, name := range names {
		result := results[writer]
		answered += len(result.answered)
		longest = max(longest, result.longest)
		for text, count := range result.errors {
			failures[text] += count
		}
		if err := finish(maps, name, result.answered); err != nil {
			broken = append(broken, err)
		}
	}
	changes := <-watched
	if changes.err != nil {
		return changes.err
	}
	for writer, name := range names {
		seen := changes.seen[name]
		if !slices.IsSorted(seen) || len(slices.Compact(slices.Clone(seen))) != len(seen) {
			broken = append(broken, fmt.Errorf("the watch reported changes of %s twice or out of order: %v", name, seen))
		}
		for _, count := range results[writer].answered {
			if _, isSeen := slices.BinarySearch(seen, count); !isSeen && !changes.skipped[name][count] {
				broken = append(broken, fmt.Errorf("the watch missed change %d of %s", count, name))
			}
		}
	}
	fmt.Printf("%d writes answered in %v, the longest after %.1f s\n", answered, duration, longest.Seconds())
	for text, count := range failures {
		fmt.Printf("%d times: %s\n", count, text)
	}
	if changes.lists > 0 {
		skipped := 0
		for _, changes := range changes.skipped {
			skipped += len(changes)
		}
		fmt.Printf("%d times Kubernetes had lost its history, and the objects were listed: %d changes lay between\n", changes.lists, skipped)
	}
	if len(broken) == 0 {
		fmt.Println("no write is lost, and the watch missed no change")
	}
	return errors.Join(broken...)
}

// cause repeats the faults until the time is over, and leaves a whole cluster behind.
func cause(ctx context.Context, lab lab) error {
	for place := 0; ctx.Err() == nil || place%2 == 1; place++ {
		if err := lab.run("timeout 30 until leader with majority"); err != nil {
			return err
		}
		if err := lab.run(faults[place%len(faults)]); err != nil {
			return err
		}
		select {
		case <-time.After(turn):
		case <-ctx.Done():
		}
	}
	return nil
}

// finish reads an object back, and marks it as complete for the watch.
func finish(maps typed.ConfigMapInterface, name string, answered []int) error {
	if len(answered) == 0 {
		return fmt.Errorf("no write of %s was answered", name)
	}
	newest := answered[len(answered)-1]
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	for {
		object, err := maps.Get(ctx, name, meta.GetOptions{})
		if err == nil {
			if found, _ := strconv.Atoi(object.Data[field]); found < newest {
				return fmt.Errorf("%s has count %d, but %d was answered: a write is lost", name, found, newest)
			}
			object.Annotations = map[string]string{last: "yes"}
			if _, err = maps.Update(ctx, object, meta.UpdateOptions{}); err == nil {
				return nil
			}
		}
		if ctx.Err() != nil {
			return err
		}
	}
}
