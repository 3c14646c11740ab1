// Non-cryptographic hashes for keying random draws and computing digests. They use only 32-bit integer operations, so
// the results are identical in every JavaScript engine.

/** Mixes the word `k` into the state `h` with one round of 32-bit MurmurHash3 (Appleby, 2008). */
export function mix(h: number, k: number): number {
  k = Math.imul(k, 0xcc9e2d51)
  k = (k << 15) | (k >>> 17)
  h ^= Math.imul(k, 0x1b873593)
  h = (h << 13) | (h >>> 19)
  return (Math.imul(h, 5) + 0xe6546b64) | 0
}

/** Applies MurmurHash3's finaliser, so that every input bit affects every output bit. Returns an unsigned integer. */
export function finalizeHash(h: number): number {
  h ^= h >>> 16
  h = Math.imul(h, 0x85ebca6b)
  h ^= h >>> 13
  h = Math.imul(h, 0xc2b2ae35)
  return (h ^ (h >>> 16)) >>> 0
}

const cache = new Map<string, number>()
const CACHE_SIZE_MAX = 4_096

let lastText = ''
let lastHash = 0

function mixText(h: number, text: string): number {
  for (let i = 0; i < text.length; i++) h = mix(h, text.charCodeAt(i))
  return h
}

/** Returns the unsigned 32-bit hash of a string that is unlikely to recur. Only the latest result is cached. */
export function hashOneOffText(text: string): number {
  if (text.length === lastText.length && text === lastText) return lastHash
  lastHash = finalizeHash(mixText(text.length, text))
  lastText = text
  return lastHash
}

/**
 * Computes `hashOneOffText(whole)` from the three parts that were just concatenated to form `whole`. Reading the parts
 * spares the JavaScript engine from flattening the string.
 */
export function hashParts(whole: string, first: string, second: string, third: string): number {
  lastHash = finalizeHash(mixText(mixText(mixText(whole.length, first), second), third))
  lastText = whole
  return lastHash
}

/** Returns the unsigned 32-bit hash of a string. Results for short strings are kept in a bounded cache. */
export function hashText(text: string): number {
  // Fast path for node names.
  if (text.length === 1) return finalizeHash(mix(1, text.charCodeAt(0)))
  if (text.length > 32) return hashOneOffText(text)
  const cached = cache.get(text)
  if (cached !== undefined) return cached
  if (cache.size >= CACHE_SIZE_MAX) cache.clear()
  const value = hashOneOffText(text)
  cache.set(text, value)
  return value
}

/** Returns a string's hash as eight hexadecimal digits. Used as the checksum of a line in a recording. */
export function checksumHex(text: string): string {
  return hashOneOffText(text).toString(16).padStart(8, '0')
}
