/** Pairs of a class and a network that are remembered; beyond this the oldest is forgotten. */
const NETWORKS_MAX = 10_000

/** Some proxies say for whom they ask with the port, as `198.51.100.7:50000` or `[2001:db8::7]:50000`. */
export const withoutPort = (address: string): string =>
  /^\[(.*)\](?::\d+)?$/.exec(address)?.[1] ?? /^([\d.]+):\d+$/.exec(address)?.[1] ?? address

/** The eight groups of an IPv6 address: `::` stands for as many zeros as are missing. */
function groupsOf(address: string): string[] {
  const [front = [], back = []] = address.split('::').map(part => (part === '' ? [] : part.split(':')))
  return [...front, ...Array.from({ length: 8 - front.length - back.length }, () => '0'), ...back]
}

/** One address for all of a network that one guesser may use: an IPv6 /64 counts as one. */
export function networkOf(address: string | undefined): string {
  if (address === undefined) return 'unknown'
  const plain = withoutPort(address).replace(/^::ffff:/, '')
  return plain.includes(':') ? groupsOf(plain).slice(0, 4).join(':') : plain
}

/** Where each class sits: networks from which somebody has joined it, or opened it. */
export class KnownNetworks {
  readonly #known = new Set<string>()

  note(code: string, network: string): void {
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

/** Those of the network that has the most by `weightOf`, in their order; none of none. */
export function ofHeaviestNetwork<T extends { readonly network: string }>(
  all: readonly T[],
  weightOf: (one: T) => number,
): T[] {
  const weights = new Map<string, number>()
  for (const one of all) weights.set(one.network, (weights.get(one.network) ?? 0) + weightOf(one))
  const most = Math.max(...weights.values())
  const heaviest = all.find(({ network }) => weights.get(network) === most)?.network
  return all.filter(({ network }) => network === heaviest)
}
