// Encodes numbers and text as bits, most significant first. Numbers use the exponential Golomb code (Teuhola 1978;
// ITU-T H.264, 9.1), so small ones are short. With order k, the first 2^k numbers take k + 1 bits, the next 2^(k+1)
// take two more, and so on.

import { assert } from '../../../sim/model/assert.ts'

export type Bit = 0 | 1

/** Maximum width of a number in bits, well within exact floating-point integers. */
const WIDTH_MAX = 40
/** Characters by frequency in English and Spanish answers and in JSON. Others are ranked after these, by code unit. */
const CHARS_BY_FREQUENCY = ' eatonirs"ldchum,pfg.yb:wvk0-1q2[]{}3458679xjzAIBCDETSóíáéñúLNP\'?\n'
const CHARACTER_ORDER = 3
const LENGTH_ORDER = 3

/** Thrown if the bits encode no valid value or end too early. */
export class DecodeError extends Error {}

/** Appends values to a bit sequence. Throws `AssertionFailed` if a number does not fit. */
export class BitWriter {
  readonly bits: Bit[] = []

  /** Writes a non-negative integer in exactly `width` bits. */
  fixed(value: number, width: number): void {
    assert(Number.isInteger(value) && value >= 0 && value < 2 ** width, `${value} does not fit into ${width} bits`)
    for (let index = width - 1; index >= 0; index--) this.bits.push(Math.floor(value / 2 ** index) % 2 === 0 ? 0 : 1)
  }

  flag(isSet: boolean): void {
    this.bits.push(isSet ? 1 : 0)
  }

  /** Writes the index of one of `count` options. */
  choice(index: number, count: number): void {
    this.fixed(index, bitLength(count - 1))
  }

  /** Writes a non-negative integer that is usually below 2 ** `order`. */
  natural(value: number, order = 0): void {
    const shifted = value + 2 ** order
    const width = bitLength(shifted)
    assert(value >= 0 && width <= WIDTH_MAX, `${value} is no number from 0 of at most ${WIDTH_MAX} bits`)
    this.fixed(0, width - order - 1)
    this.fixed(shifted, width)
  }

  /** Writes an integer that is usually near 0, in zigzag order: 0, -1, 1, -2. */
  signed(value: number, order = 0): void {
    this.natural(value < 0 ? -2 * value - 1 : 2 * value, order)
  }

  /** Writes a string. Ordinary prose takes about 5.5 bits per character. */
  text(text: string): void {
    this.natural(text.length, LENGTH_ORDER)
    for (let position = 0; position < text.length; position++) {
      const rank = CHARS_BY_FREQUENCY.indexOf(text.charAt(position))
      this.natural(rank < 0 ? CHARS_BY_FREQUENCY.length + text.charCodeAt(position) : rank, CHARACTER_ORDER)
    }
  }
}

/** Reads the output of a `BitWriter`, with methods of the same names. Each may throw `DecodeError`. */
export class BitReader {
  readonly #bits: readonly Bit[]
  #position = 0

  constructor(bits: readonly Bit[]) {
    this.#bits = bits
  }

  /** The number of unread bits. */
  get remaining(): number {
    return this.#bits.length - this.#position
  }

  fixed(width: number): number {
    let value = 0
    for (let index = 0; index < width; index++) value = 2 * value + (this.flag() ? 1 : 0)
    return value
  }

  flag(): boolean {
    if (this.remaining === 0) throw new DecodeError('the bits have run out')
    return this.#bits[this.#position++] === 1
  }

  choice<T>(options: readonly T[]): T {
    const option = options[this.fixed(bitLength(options.length - 1))]
    if (option === undefined) throw new DecodeError(`there are only ${options.length} to choose from`)
    return option
  }

  natural(order = 0): number {
    let width = order
    while (!this.flag()) if (++width >= WIDTH_MAX) throw new DecodeError('a number is too large')
    return 2 ** width + this.fixed(width) - 2 ** order
  }

  /** Reads a `natural`, such as a length, and rejects it if it exceeds `max`. */
  count(max: number, order = 0): number {
    const count = this.natural(order)
    if (count > max) throw new DecodeError(`${count} are more than ${max}`)
    return count
  }

  signed(order = 0): number {
    const zigzag = this.natural(order)
    return zigzag % 2 === 0 ? zigzag / 2 : -(zigzag + 1) / 2
  }

  text(lengthMax: number): string {
    return Array.from({ length: this.count(lengthMax, LENGTH_ORDER) }, () => {
      const rank = this.count(CHARS_BY_FREQUENCY.length + 0xffff, CHARACTER_ORDER)
      return CHARS_BY_FREQUENCY[rank] ?? String.fromCharCode(rank - CHARS_BY_FREQUENCY.length)
    }).join('')
  }
}

/** Returns the number of bits in a non-negative integer, which is 0 for 0. */
function bitLength(value: number): number {
  let width = 0
  while (2 ** width <= value) width++
  return width
}
