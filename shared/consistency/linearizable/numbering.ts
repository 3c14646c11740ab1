import type { Json } from '../../util/json.ts'
import { hashOf } from '../json.ts'
import { sameJson } from '../../util/json.ts'

/**
 * Assigns consecutive numbers from 0 to distinct JSON values, in insertion order. Takes constant time per value.
 * Primitives, the common case, need only a map lookup.
 */
export class ValueNumbering {
  private readonly primitives = new Map<Json, number>()
  /** Arrays and objects by hash, since equal values need not be the same object. */
  private readonly composites = new Map<number, { value: Json; number: number }[]>()
  count = 0

  /** Adds a value. Returns false if an equal value is already present. */
  add(value: Json): boolean {
    if (typeof value !== 'object' || value === null) {
      if (this.primitives.has(value)) return false
      this.primitives.set(value, this.count++)
      return true
    }
    const hash = hashOf(value)
    const bucket = this.composites.get(hash)
    if (bucket === undefined) this.composites.set(hash, [{ value, number: this.count++ }])
    else if (bucket.some(entry => sameJson(entry.value, value))) return false
    else bucket.push({ value, number: this.count++ })
    return true
  }

  numberOf(value: Json): number | undefined {
    if (typeof value !== 'object' || value === null) return this.primitives.get(value)
    return this.composites.get(hashOf(value))?.find(entry => sameJson(entry.value, value))?.number
  }
}
