import { monotonicReads, monotonicWrites, readYourWrites, writesFollowReads } from '#shared/invariants/index.ts'
import type { SessionStep } from '#shared/invariants/replication/session-step.ts'
import { example } from '../example.ts'
import { noteExtractor } from '../scripted-run.ts'
import type { Step } from '../scripted-run.ts'

const steps = noteExtractor<SessionStep>('session')
/**
 * Builds a step in which a client reads or writes a version of the cart. A version is a counter and the writing node.
 */
const session = (
  atMs: number,
  node: string,
  client: number,
  kind: SessionStep['kind'],
  version: readonly (number | string)[],
): Step => ({ atMs, node, note: { shows: 'session', session: client, key: 'the cart', kind, version } })

/** The writes of client 0 at A reach B late. Client 1 reads the older version there, as its first read. */
const writesAndReads = [
  session(1_000, 'A', 0, 'wrote', [1, 'A']),
  session(2_000, 'A', 0, 'wrote', [2, 'A']),
  session(3_000, 'B', 1, 'read', [1, 'A']),
]
const reads = [
  session(1_000, 'A', 0, 'wrote', [1, 'A']),
  session(2_000, 'A', 1, 'read', [1, 'A']),
  session(3_000, 'B', 2, 'read', []),
]
/** Each replica increments the highest counter that it knows. With equal counters, the version from A is older. */
const writes = [
  session(1_000, 'A', 0, 'wrote', [1, 'A']),
  session(2_000, 'A', 0, 'wrote', [2, 'A']),
  session(3_000, 'B', 1, 'wrote', [1, 'B']),
]
const readThenWrite = [
  session(1_000, 'A', 0, 'wrote', [1, 'A']),
  session(2_000, 'A', 0, 'wrote', [2, 'A']),
  session(3_000, 'A', 1, 'read', [2, 'A']),
]

export const sessions = [
  example(
    'read-your-writes',
    'a client asks a copy that its write has not reached',
    readYourWrites(steps),
    [...writesAndReads, session(4_000, 'B', 0, 'read', [1, 'A'])],
    [...writesAndReads, session(4_000, 'B', 0, 'read', [2, 'A'])],
  ),
  example(
    'monotonic-reads',
    'a client goes from a fresh copy to one that knows nothing',
    monotonicReads(steps),
    [...reads, session(4_000, 'B', 1, 'read', [])],
    [...reads, session(4_000, 'B', 1, 'read', [1, 'A'])],
  ),
  example(
    'monotonic-writes',
    'a copy takes a write without the one before it',
    monotonicWrites(steps),
    [...writes, session(4_000, 'B', 0, 'wrote', [1, 'B'])],
    [...writes, session(4_000, 'B', 0, 'wrote', [2, 'B'])],
  ),
  example(
    'writes-follow-reads',
    'an answer is written where the question is not known',
    writesFollowReads(steps),
    [...readThenWrite, session(4_000, 'B', 1, 'wrote', [1, 'B'])],
    [...readThenWrite, session(4_000, 'B', 1, 'wrote', [3, 'B'])],
  ),
]
