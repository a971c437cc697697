package main

import (
	"fmt"
	"net/netip"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	netv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// blockMatch matches an address block without its exceptions. A rule takes one address, so that the
// exceptions are negated ranges. Blocks of the other family are no match.
func blockMatch(flag, side string, block *netv1.IPBlock, isIPv6 bool) (string, bool) {
	prefix, err := netip.ParsePrefix(block.CIDR)
	if err != nil || prefix.Addr().Is6() != isIPv6 {
		return "", false
	}
	match := flag + " " + block.CIDR
	for _, exception := range block.Except {
		if first, last, ok := addressRange(exception); ok {
			match += fmt.Sprintf(" -m iprange ! --%s-range %s-%s", side, first, last)
		}
	}
	return match, true
}

// addressRange is the first and the last address of a block.
func addressRange(block string) (first, last netip.Addr, ok bool) {
	prefix, err := netip.ParsePrefix(block)
	if err != nil {
		return first, last, false
	}
	first = prefix.Masked().Addr()
	high := first.AsSlice()
	for bit := prefix.Bits(); bit < first.BitLen(); bit++ {
		high[bit/8] |= 0x80 >> (bit % 8)
	}
	last, ok = netip.AddrFromSlice(high)
	return first, last, ok
}

// portMatch matches a port, a range of ports, or a port that is named by the receiving pod.
func portMatch(port netv1.NetworkPolicyPort, receiver *corev1.Pod) (string, bool) {
	protocol := corev1.ProtocolTCP
	if port.Protocol != nil {
		protocol = *port.Protocol
	}
	match := "-p " + strings.ToLower(string(protocol))
	if port.Port == nil {
		return match, true
	}
	if port.Port.Type == intstr.Int {
		match = fmt.Sprintf("%s --dport %d", match, port.Port.IntVal)
		if port.EndPort != nil {
			match = fmt.Sprintf("%s:%d", match, *port.EndPort)
		}
		return match, true
	}
	if receiver == nil {
		return "", false
	}
	for _, container := range slices.Concat(receiver.Spec.InitContainers, receiver.Spec.Containers) {
		for _, its := range container.Ports {
			sameProtocol := its.Protocol == protocol || its.Protocol == "" && protocol == corev1.ProtocolTCP
			if its.Name == port.Port.StrVal && sameProtocol {
				return fmt.Sprintf("%s --dport %d", match, its.ContainerPort), true
			}
		}
	}
	return "", false
}
