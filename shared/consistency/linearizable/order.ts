import type { Operation } from '../history.ts'

/**
 * Whether `a` must precede `b` in every order that a check allows. The relation is irreflexive. An explanation written
 * in terms of it holds for both linearizability and sequential consistency.
 */
export type Precedes = (a: Operation, b: Operation) => boolean

/**
 * Real-time order, for linearizability: `a` returned before `b` was called. An indeterminate operation precedes
 * nothing.
 */
export const realTimeOrder: Precedes = (a, b) => a.status === 'ok' && a.ret !== null && a.ret < b.call

/**
 * Program order, for sequential consistency (Lamport, "How to make a multiprocessor computer...", 1979). An
 * indeterminate operation precedes nothing. Compares calls only, because with a coarse clock a client's operation may
 * appear to overlap its next one.
 */
export const programOrder: Precedes = (a, b) => a.client === b.client && a.status === 'ok' && a.call < b.call
