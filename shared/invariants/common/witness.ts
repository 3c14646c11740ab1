import type { FactNo } from '../../sim/model/types.ts'

/**
 * Deduplicates the fact numbers of a witness (the facts that demonstrate a violation) and sorts them, which puts them
 * in causal order.
 */
export const sortWitness = (...facts: FactNo[]): FactNo[] => [...new Set(facts)].toSorted((a, b) => a - b)
