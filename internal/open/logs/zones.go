package logs

import "time"

// hostZones has the time zones of the hosts whose times have shown another one than UTC. A program that embeds etcd
// often writes local times without a zone between etcd's lines.
type hostZones map[string]*hostZone

type hostZone struct {
	// last is the last time with a zone.
	last stamp
	// compared is set once a time without a zone was close to last. writesUTC is set if that time was in UTC.
	compared, writesUTC bool
}

// inUTC returns a time of a host in UTC. A time without a zone gets that of the host's last time with one.
func (zones *hostZones) inUTC(host []byte, s stamp) int64 {
	if s.east == 0 && len(*zones) == 0 || s.nanos == 0 {
		return s.nanos
	}
	switch z := (*zones)[string(host)]; {
	case z != nil && s.zoned:
		z.last = s
	case z != nil:
		return z.convert(s.nanos)
	case s.east == 0 || len(*zones) == maxHosts:
	case *zones == nil:
		*zones = hostZones{string(host): {last: s}}
	default:
		(*zones)[string(host)] = &hostZone{last: s}
	}
	return s.nanos
}

// convert returns a time without a zone in UTC.
func (z *hostZone) convert(written int64) int64 {
	converted := written - int64(z.last.east)*int64(time.Minute)
	isClose := func(t int64) bool { return time.Duration(t-z.last.nanos).Abs() < time.Minute }
	if !z.compared && isClose(written) != isClose(converted) {
		z.compared, z.writesUTC = true, isClose(written)
	}
	if z.writesUTC {
		return written
	}
	return converted
}
