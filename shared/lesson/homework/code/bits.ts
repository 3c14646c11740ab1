import { assert } from '../../../sim/model/assert.ts'

/**
 * Numbers and texts as bits, the highest first. Small numbers take few: they are written in the exponential Golomb code
 * (Teuhola 1978; ITU-T H.264, 9.1). Of order k, it gives the first 2^k numbers k + 1 bits, the next 2^(k+1) two more.
 */

export type Bit = 0 | 1

/** No number has more bits than this: all of them are exact. */
const WIDTH_MAX = 40
/** Characters by how often they stand in English and Spanish answers, and in JSON. Others follow by their code unit. */
const COMMON = ' eatonirs"ldchum,pfg.yb:wvk0-1q2[]{}3458679xjzAIBCDETSóíáéñúLNP\'?\n'
const CHARACTER_ORDER = 3
const LENGTH_ORDER = 3

/** Thrown where bits are no such value, or have run out. */
export class Unreadable extends Error {}

/** Writes values one behind the other. Throws `AssertionFailed` for a number that does not fit. */
export class BitWriter {
  readonly bits: Bit[] = []

  /** A whole number from 0 that has at most `width` bits. */
  fixed(value: number, width: number): void {
    assert(Number.isInteger(value) && value >= 0 && value < 2 ** width, `${value} does not fit into ${width} bits`)
    for (let place = width - 1; place >= 0; place--) this.bits.push(Math.floor(value / 2 ** place) % 2 === 0 ? 0 : 1)
  }

  flag(isSet: boolean): void {
    this.bits.push(isSet ? 1 : 0)
  }

  /** One of `count` things, by its place. */
  oneOf(place: number, count: number): void {
    this.fixed(place, widthOf(count - 1))
  }

  /** A whole number from 0, which is usually below 2 ** `order`. */
  natural(value: number, order = 0): void {
    const shifted = value + 2 ** order
    const width = widthOf(shifted)
    assert(value >= 0 && width <= WIDTH_MAX, `${value} is no number from 0 of at most ${WIDTH_MAX} bits`)
    this.fixed(0, width - order - 1)
    this.fixed(shifted, width)
  }

  /** A whole number that is usually near 0: they take turns, as 0, -1, 1, -2. */
  signed(value: number, order = 0): void {
    this.natural(value < 0 ? -2 * value - 1 : 2 * value, order)
  }

  /** Plain sentences take about 5.5 bits a character. */
  text(text: string): void {
    this.natural(text.length, LENGTH_ORDER)
    for (let at = 0; at < text.length; at++) {
      const rank = COMMON.indexOf(text.charAt(at))
      this.natural(rank < 0 ? COMMON.length + text.charCodeAt(at) : rank, CHARACTER_ORDER)
    }
  }
}

/** Reads what a `BitWriter` wrote, by the methods of the same names. Each throws `Unreadable`. */
export class BitReader {
  readonly #bits: readonly Bit[]
  #at = 0

  constructor(bits: readonly Bit[]) {
    this.#bits = bits
  }

  /** How many bits have not been read. */
  get left(): number {
    return this.#bits.length - this.#at
  }

  fixed(width: number): number {
    let value = 0
    for (let place = 0; place < width; place++) value = 2 * value + (this.flag() ? 1 : 0)
    return value
  }

  flag(): boolean {
    if (this.left === 0) throw new Unreadable('the bits have run out')
    return this.#bits[this.#at++] === 1
  }

  oneOf<T>(things: readonly T[]): T {
    const thing = things[this.fixed(widthOf(things.length - 1))]
    if (thing === undefined) throw new Unreadable(`there are only ${things.length} to choose from`)
    return thing
  }

  natural(order = 0): number {
    let width = order
    while (!this.flag()) if (++width >= WIDTH_MAX) throw new Unreadable('a number is too large')
    return 2 ** width + this.fixed(width) - 2 ** order
  }

  /** A `natural` that says how many things follow. */
  count(most: number, order = 0): number {
    const count = this.natural(order)
    if (count > most) throw new Unreadable(`${count} are more than ${most}`)
    return count
  }

  signed(order = 0): number {
    const turn = this.natural(order)
    return turn % 2 === 0 ? turn / 2 : -(turn + 1) / 2
  }

  text(lengthMax: number): string {
    return Array.from({ length: this.count(lengthMax, LENGTH_ORDER) }, () => {
      const rank = this.count(COMMON.length + 0xffff, CHARACTER_ORDER)
      return COMMON[rank] ?? String.fromCharCode(rank - COMMON.length)
    }).join('')
  }
}

/** How many bits a whole number from 0 has; none for 0. */
function widthOf(value: number): number {
  let width = 0
  while (2 ** width <= value) width++
  return width
}
