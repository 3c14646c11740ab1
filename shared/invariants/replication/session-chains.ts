// The cross-object part of monotonic writes and writes-follow-reads (Terry et al., 1994): a write must not be visible
// without what its session wrote, or read, before it. For example, Ana reads a question and writes an answer. If Ben
// reads the answer, he must then find the question too. This module finds such chains of four operations among the most
// recent ones.

import type { FactNo, SimMs } from '../../sim/model/types.ts'
import { compareVersions } from './session-step.ts'
import type { SessionStep } from './session-step.ts'

/** Number of recent operations retained. A chain that spans more is not detected. */
const RECENT_STEPS_MAX = 64

export type RecordedStep = SessionStep & { fact: FactNo; atMs: SimMs }

/**
 * One session performed `cause` and then `write` on another object. A second session read that write and then the first
 * object.
 */
export interface CrossObjectChain {
  cause: RecordedStep
  write: RecordedStep
  readOfWrite: RecordedStep
  readOfCause: RecordedStep
}

/**
 * Appends `step` to `recent`, and returns the chains that `step` completes. `first` selects whether their `cause` is a
 * read or a write. The completing step may be the chain's write, because a version can be read before its writer gets a
 * reply.
 */
export function chainsEndingWith(
  recent: RecordedStep[],
  step: RecordedStep,
  first: SessionStep['kind'],
): CrossObjectChain[] {
  recent.push(step)
  if (recent.length > RECENT_STEPS_MAX) recent.shift()
  const chains: CrossObjectChain[] = []
  const isRead = step.kind === 'read'
  for (const readOfWrite of recent) {
    const { session, key, kind, version } = readOfWrite
    if (kind !== 'read' || (isRead && (session !== step.session || key === step.key))) continue
    const write = (isRead ? recent : [step]).find(
      candidate =>
        candidate.kind === 'wrote' && candidate.key === key && compareVersions(candidate.version, version) === 0,
    )
    if (write === undefined || write.session === session) continue
    for (const readOfCause of isRead ? [step] : recent) {
      if (readOfCause.kind !== 'read' || readOfCause.session !== session) continue
      if (readOfCause.key === key || readOfCause.fact <= readOfWrite.fact) continue
      for (const cause of recent) {
        if (cause.fact >= Math.min(write.fact, readOfWrite.fact)) break
        if (cause.kind === first && cause.session === write.session && cause.key === readOfCause.key)
          chains.push({ cause, write, readOfWrite, readOfCause })
      }
    }
  }
  return chains
}
