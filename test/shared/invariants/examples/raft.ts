import { recordInputs } from '#shared/recording/play-headless.ts'
import { mission } from '../consensus/raft-mission.ts'
import {
  figure7AfterCommit,
  figure8c,
  figure8d,
  leadWithVotes,
  pendingRequest,
  twoWinners,
  voteAcrossPowerFailure,
} from '../consensus/raft-script.ts'
import type { RaftScript } from '../consensus/raft-script.ts'
import type { Example } from '../example.ts'
import type { RecordedRun } from '../scripted-run.ts'

/** The leader answers a client. Before that, B has stored the request or has not. */
function answerClient({ replicated }: { replicated: boolean }): RaftScript {
  const { script, request } = pendingRequest()
  if (replicated) script.answerAppend('B', 'A')
  script.act('A', { kind: 'reply', request })
  return script
}

/** Figure 7: the leader of term 8 sends entry 11. E has the previous entry and accepts it; G does not have it. */
function appendWithoutPrevious(responseOfG: 'truncate-and-accept' | 'reject'): RaftScript {
  const script = figure7AfterCommit()
  script.elect('A', ['B', 'C', 'D', 'E', 'F', 'G'])
  script.answerAppend('E', 'A')
  script.act('G', { kind: responseOfG, message: script.messageId('G', 'A', 'append-entries') })
  return script
}

/** Figure 8 up to (d). At (c), A may commit and apply the entry of term 2 that E overwrites later. */
function overwriteEntry({ committed, applied }: { committed: boolean; applied: boolean }): RaftScript {
  const script = figure8c()
  if (committed) script.act('A', { kind: 'commit', index: 2 })
  if (applied) script.act('A', { kind: 'apply' })
  figure8d(script)
  return script
}

/** Ends a script and records it. Its steps are its inputs without their times. */
function recorded(script: RaftScript): RecordedRun {
  script.end()
  const { cluster, facts, inputs, mission, settings } = script
  return {
    cluster,
    facts,
    mission,
    recording: recordInputs(mission, 1, settings, inputs),
    steps: inputs.map(({ atMs: _atMs, ...step }) => step),
  }
}

const raftExample = (id: string, story: string, violating: RaftScript, nearMiss: RaftScript): Example => ({
  name: `${id}: ${story}`,
  id,
  invariant: mission.scoring.invariants[id]!,
  violating: recorded(violating),
  nearMiss: recorded(nearMiss),
})

/** Examples of the Raft invariants, scripted on the mission `replicated-log`. */
export const raft: readonly Example[] = [
  raftExample(
    'one-vote',
    'a node loses an unpersisted vote and votes again',
    voteAcrossPowerFailure({ persisted: false }),
    voteAcrossPowerFailure({ persisted: true }),
  ),
  raftExample('election-safety', 'a double vote elects two leaders', twoWinners(['A', 'B']), twoWinners(['A'])),
  raftExample('quorum-to-lead', 'two of five are no majority', leadWithVotes(['B']), leadWithVotes(['B', 'C'])),
  raftExample(
    'quorum-before-ack',
    'a leader answers while only its own disk has the command',
    answerClient({ replicated: false }),
    answerClient({ replicated: true }),
  ),
  raftExample(
    'log-matching',
    'Figure 7: G accepts an entry without having the previous one',
    appendWithoutPrevious('truncate-and-accept'),
    appendWithoutPrevious('reject'),
  ),
  ...['leader-completeness', 'no-lost-commit'].map(id =>
    raftExample(
      id,
      'Figure 8: a leader commits an entry of an earlier term, and it is overwritten',
      overwriteEntry({ committed: true, applied: false }),
      overwriteEntry({ committed: false, applied: false }),
    ),
  ),
  raftExample(
    'state-machine-safety',
    'Figure 8: a leader applies what it should not have committed',
    overwriteEntry({ committed: true, applied: true }),
    overwriteEntry({ committed: true, applied: false }),
  ),
]
