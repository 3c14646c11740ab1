import type { FactNo, SimMs } from '../../sim/model/types.ts'
import { compareVersions } from './session-step.ts'
import type { SessionStep } from './session-step.ts'

/**
 * What monotonic writes and writes-follow-reads ask across objects (Terry and others, 1994): a write is seen nowhere
 * without what its session wrote, or read, before. Ana reads a question and writes an answer. Ben reads the answer, and
 * then must find the question.
 */

/** Steps that are remembered. A chain that is spread over more of them is not found. */
const STEPS_KEPT = 64

export type SeenStep = SessionStep & { fact: FactNo; atMs: SimMs }

/** One session did `cause`, then `write` to another object. A second one read that write, then the first object. */
export interface Chain {
  cause: SeenStep
  write: SeenStep
  readOfWrite: SeenStep
  readOfCause: SeenStep
}

/**
 * Adds a step to the `recent` ones, and returns the chains that it completes whose cause is of the kind `first`. The
 * write may come last: a version can be read before its writer is answered.
 */
export function chainsEndingWith(recent: SeenStep[], step: SeenStep, first: SessionStep['kind']): Chain[] {
  recent.push(step)
  if (recent.length > STEPS_KEPT) recent.shift()
  const chains: Chain[] = []
  const isRead = step.kind === 'read'
  for (const readOfWrite of recent) {
    const { session, key, kind, version } = readOfWrite
    if (kind !== 'read' || (isRead && (session !== step.session || key === step.key))) continue
    const write = (isRead ? recent : [step]).find(
      one => one.kind === 'wrote' && one.key === key && compareVersions(one.version, version) === 0,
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
