import { createSocket } from 'node:dgram'
import { isIP } from 'node:net'
import { networkInterfaces } from 'node:os'
import type { NetworkInterfaceInfo } from 'node:os'

const EVERYWHERE: readonly string[] = ['0.0.0.0', '::', '']
/** Interfaces of virtual machines and containers: nobody in the classroom reaches those. */
const VIRTUAL = /^(docker|br-|bridge\d|veth|virbr|vmnet|vmenet|vnic|vboxnet|lx[cd]|podman|cni)|virtualbox|vmware/i
/** A tunnel often takes all that leaves the laptop, and still nobody in the classroom comes in by it. */
const TUNNEL = /^(utun|tun|tap|ppp|ipsec|zt|wg|gpd|cscotun|nordlynx)|vpn|tailscale|zerotier|wireguard/i
/** An address that is kept for examples (RFC 5737), so that only the default route leads there. */
const FAR_AWAY = '198.51.100.1'

type Interfaces = { readonly [name: string]: readonly NetworkInterfaceInfo[] | undefined }

/** The address from which this machine would send by its default route; null without one. Nothing is sent. */
function defaultRouteAddress(): Promise<string | null> {
  const socket = createSocket('udp4')
  return new Promise<string | null>(settle => {
    socket.once('error', () => settle(null))
    socket.once('connect', () => settle(socket.address().address))
    socket.connect(9, FAR_AWAY)
  }).finally(() => socket.close())
}

/**
 * How unlikely a classroom shares this address, the lowest first. The network that the laptop itself uses leads. Who
 * has the first address of a network has mostly made it up, for virtual machines. Then home and school networks come
 * before the rest.
 */
function rank(name: string, { address, netmask }: NetworkInterfaceInfo, routed: string | null): number {
  if (address.startsWith('169.254.')) return 30
  if (TUNNEL.test(name)) return 20
  // A network of one address is a tunnel of any name, or that of a machine in a cloud.
  if (netmask === '255.255.255.255') return 4
  if (address === routed) return -1
  const range = [/^192\.168\./, /^10\./, /^172\.(1[6-9]|2\d|3[01])\./, /./].findIndex(one => one.test(address))
  return range + (address.endsWith('.1') ? 5 : 0) + (VIRTUAL.test(name) ? 10 : 0)
}

/**
 * Where others on the same network reach a server that listens on `host`, the likeliest first and ready for a URL. None
 * when it listens to this machine alone.
 */
export async function reachableHosts(
  host: string,
  interfaces: Interfaces = networkInterfaces(),
  route = defaultRouteAddress,
): Promise<string[]> {
  if (host === 'localhost' || host === '::1' || host.startsWith('127.')) return []
  if (!EVERYWHERE.includes(host)) return [isIP(host) === 6 ? `[${host}]` : host]
  const routed = await route()
  return Object.entries(interfaces)
    .flatMap(([name, all]) =>
      (all ?? [])
        .filter(({ family, internal }) => family === 'IPv4' && !internal)
        .map(one => ({ address: one.address, rank: rank(name, one, routed) })),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ address }) => address)
}
