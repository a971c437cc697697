package main

import (
	"log"

	corev1 "k8s.io/api/core/v1"
	netv1 "k8s.io/api/networking/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/cache"
)

// clients covers the three API groups that the agent uses. The generated clientset and informer
// factory import every group, which takes minutes to compile.
type clients struct {
	core, networking, storage rest.Interface
}

func newClients(config *rest.Config) clients {
	scheme := runtime.NewScheme()
	groups := runtime.NewSchemeBuilder(corev1.AddToScheme, netv1.AddToScheme, storagev1.AddToScheme)
	if err := groups.AddToScheme(scheme); err != nil {
		log.Fatal(err)
	}
	clientFor := func(path string, group schema.GroupVersion) rest.Interface {
		own := rest.CopyConfig(config)
		own.APIPath, own.GroupVersion = path, &group
		own.NegotiatedSerializer = serializer.NewCodecFactory(scheme).WithoutConversion()
		client, err := rest.RESTClientFor(own)
		if err != nil {
			log.Fatal(err)
		}
		return client
	}
	return clients{
		core:       clientFor("/api", corev1.SchemeGroupVersion),
		networking: clientFor("/apis", netv1.SchemeGroupVersion),
		storage:    clientFor("/apis", storagev1.SchemeGroupVersion),
	}
}

// watch starts an informer for a resource in all namespaces and returns once its cache is filled.
func watch(client rest.Interface, resource string, example runtime.Object) cache.SharedIndexInformer {
	source := cache.NewListWatchFromClient(client, resource, corev1.NamespaceAll, fields.Everything())
	informer := cache.NewSharedIndexInformer(source, example, 0, cache.Indexers{})
	go informer.Run(nil)
	cache.WaitForCacheSync(nil, informer.HasSynced)
	return informer
}
