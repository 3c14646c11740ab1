/** Maximum number of remembered (class, network) pairs. Beyond it, the least recently added is evicted. */
const NETWORKS_MAX = 10_000

/** Stands for the address of every request that comes through the public link. */
export const PUBLIC_LINK_NETWORK = 'public-link'

/**
 * Strips the port that some proxies add to a forwarded address, as in `198.51.100.7:50000` or `[2001:db8::7]:50000`.
 */
export const withoutPort = (address: string): string =>
  /^\[(.*)\](?::\d+)?$/.exec(address)?.[1] ?? /^([\d.]+):\d+$/.exec(address)?.[1] ?? address

/** Returns the eight groups of an IPv6 address, with `::` expanded to zeros. */
function groupsOf(address: string): string[] {
  const [front = [], back = []] = address.split('::').map(part => (part === '' ? [] : part.split(':')))
  return [...front, ...Array.from({ length: 8 - front.length - back.length }, () => '0'), ...back]
}

/**
 * Returns the rate-limiting key of an address: an IPv4 address itself, or the /64 prefix of an IPv6 address, because
 * one attacker can use all of a /64.
 */
export function networkOf(address: string | undefined): string {
  if (address === undefined) return 'unknown'
  const plain = withoutPort(address).replace(/^::ffff:/, '')
  return plain.includes(':') ? groupsOf(plain).slice(0, 4).join(':') : plain
}

/**
 * The networks from which each class has been created, joined or used with a valid key or exercise id. The public link
 * is never one of them, because the whole internet shares it.
 */
export class KnownNetworks {
  readonly #known = new Set<string>()

  add(code: string, network: string): void {
    if (network === PUBLIC_LINK_NETWORK) return
    this.#known.delete(`${code} ${network}`)
    this.#known.add(`${code} ${network}`)
    if (this.#known.size > NETWORKS_MAX)
      for (const oldest of this.#known) {
        this.#known.delete(oldest)
        break
      }
  }

  has(code: string, network: string): boolean {
    return this.#known.has(`${code} ${network}`)
  }
}

/** Returns the items of the network with the greatest total weight, in their original order. Empty if `all` is. */
export function filterHeaviestNetwork<T extends { readonly network: string }>(
  all: readonly T[],
  weightOf: (item: T) => number,
): T[] {
  const weights = new Map<string, number>()
  for (const item of all) weights.set(item.network, (weights.get(item.network) ?? 0) + weightOf(item))
  const maxWeight = Math.max(...weights.values())
  const heaviest = all.find(({ network }) => weights.get(network) === maxWeight)?.network
  return all.filter(({ network }) => network === heaviest)
}
