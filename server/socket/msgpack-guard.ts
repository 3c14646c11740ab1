/** Kinds of MessagePack values whose length stands in their first byte alone: how many bytes follow it. */
const FOLLOWING: { readonly [first: number]: number } = {
  0xc0: 0,
  0xc2: 0,
  0xc3: 0,
  0xca: 4,
  0xcb: 8,
  0xcc: 1,
  0xcd: 2,
  0xce: 4,
  0xd0: 1,
  0xd1: 2,
  0xd2: 4,
}
const UNDEFINED = 0x00
const RECORD = 0x72
/** Values of one message. A plan has the most: fewer than one for every four of its 7,000 characters. */
const VALUES_MAX = 2_048

/**
 * Whether bytes are one MessagePack value as our pages write them: plain JSON, `undefined`, and records, which name
 * their fields once for all objects of their kind. Anything else is refused unread. MessagePack has words for patterns,
 * errors and sets too, and one that lets a value stand in many places at once: a message of 6 KB then unfolds to a
 * million million values, and whoever looks through them stands still for hours. Takes a step a byte at most.
 */
export function isPlain(bytes: Uint8Array): boolean {
  /** By the byte that begins them: how many fields the records of a kind have. */
  const fields = new Map<number, number>()
  const short = (at: number): number => ((bytes[at] ?? 0) << 8) | (bytes[at + 1] ?? 0)
  /** How long a text is that begins here, its head included; 0 when none does. */
  const textAt = (at: number): number => {
    const first = bytes[at] ?? 0
    return first >= 0xa0 && first <= 0xbf
      ? 1 + first - 0xa0
      : first === 0xd9
        ? 2 + (bytes[at + 1] ?? 0)
        : first === 0xda
          ? 3 + short(at + 1)
          : 0
  }
  let at = 0
  for (let due = 1, read = 0; due > 0; due--, read++) {
    const first = bytes[at]
    const text = textAt(at)
    const following = first === undefined ? undefined : FOLLOWING[first]
    if (first === undefined || read + due > VALUES_MAX) return false
    if (text > 0) at += text
    else if (following !== undefined) at += 1 + following
    else if (first === 0xdc || first === 0xde) {
      due += short(at + 1) * (first === 0xde ? 2 : 1)
      at += 3
    } else if (first === 0xd4 && bytes[at + 1] === UNDEFINED) at += 3
    else if (first === 0xd4 && bytes[at + 1] === RECORD) {
      const kind = 0x40 | ((bytes[at + 2] ?? 0) & 0x3f)
      const names = bytes[at + 3] ?? 0
      const isLong = names === 0xdc
      const count = isLong ? short(at + 4) : names - 0x90
      if (count < 0 || (!isLong && count > 15)) return false
      at += isLong ? 6 : 4
      for (let n = 0; n < count; n++) {
        const name = textAt(at)
        if (name === 0) return false
        at += name
      }
      fields.set(kind, count)
      due += count
    } else if (first <= 0x9f || first >= 0xe0) {
      at++
      // Small numbers, unless such a record was named before; small objects; small lists.
      due +=
        first < 0x80 ? (fields.get(first) ?? 0) : first < 0x90 ? 2 * (first - 0x80) : first < 0xa0 ? first - 0x90 : 0
    } else return false
  }
  return at === bytes.length
}
