import type { Json } from '../../sim/model/json.ts'
import { hashOf, sameJson } from '../json.ts'

/**
 * Assigns consecutive numbers from 0 to distinct JSON values, in insertion order. Takes constant time per value.
 * Primitives, the common case, need only a map lookup.
 */
export class Numbering {
  private readonly plain = new Map<Json, number>()
  /** Arrays and objects by hash, since equal values need not be the same object. */
  private readonly built = new Map<number, { value: Json; number: number }[]>()
  count = 0

  /** Adds a value. Returns false if an equal value is already present. */
  add(value: Json): boolean {
    if (typeof value !== 'object' || value === null) {
      if (this.plain.has(value)) return false
      this.plain.set(value, this.count++)
      return true
    }
    const hash = hashOf(value)
    const alike = this.built.get(hash)
    if (alike === undefined) this.built.set(hash, [{ value, number: this.count++ }])
    else if (alike.some(one => sameJson(one.value, value))) return false
    else alike.push({ value, number: this.count++ })
    return true
  }

  of(value: Json): number | undefined {
    if (typeof value !== 'object' || value === null) return this.plain.get(value)
    return this.built.get(hashOf(value))?.find(one => sameJson(one.value, value))?.number
  }
}
