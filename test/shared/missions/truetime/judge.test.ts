import { describe, expect, test } from 'vitest'
import { createScriptedNode, runScript } from '#shared/analysis/scripted-node.ts'
import { missions } from '#shared/missions/index.ts'
import type { Action, TimestampSource, TrueTimeTypes } from '#shared/missions/truetime/state.ts'
import type { ScriptStep } from '#shared/sim/model/view/play.ts'
import { afterReadAt120 } from './scripts.ts'

const mission = missions['truetime']!

// In the first two lessons of the coach, x is 40, and a write of 50 arrives during [110, 118].
const lessons = mission.play.coach(undefined)
const newWrite = lessons[0]!.script
const inCommitWait = lessons[1]!.script
const read = (timestamp: number): ScriptStep<TrueTimeTypes> => ({ request: { kind: 'read-at', key: 'x', timestamp } })
const readAt = (timestamp: number): ScriptStep[] => [...inCommitWait, read(timestamp)]

const assign = (source: TimestampSource): Action => ({ kind: 'assign', request: 1, source })
const commit: Action = { kind: 'commit', request: 1 }
const answer = (value: number): Action => ({ kind: 'answer-client', request: 2, value })

function judge(steps: readonly ScriptStep[], action: Action | 'nothing') {
  const { self } = runScript(mission, createScriptedNode(mission), steps)
  return mission.protocol.judge(self, { on: 'request', request: self.requests.at(-1)! }, action)
}

describe('judge', () => {
  test.each([
    ['taking latest', newWrite, assign('latest')],
    ['staying above an answered read', afterReadAt120, assign('after-last')],
    ['committing after commit wait', [...inCommitWait, { afterMs: 6_000 }], commit],
    ['returning the committed version at the timestamp', readAt(117), answer(40)],
    ['letting a read wait for a commit', readAt(118), 'nothing'],
  ] as const)('finds no mistake in %s', (_name, steps, action) => {
    expect(judge(steps, action)).toBeNull()
  })

  test.each([
    ['lowTimestamp', newWrite, assign('middle'), { timestamp: 114, latest: 118, safeTimestamp: 118 }],
    ['reusedTimestamp', afterReadAt120, assign('latest'), { timestamp: 118, lastUsed: 120, safeTimestamp: 121 }],
    ['earlyCommit', inCommitWait, commit, { timestamp: 118 }],
    ['wrongVersion', readAt(117), answer(50), { value: 50, visible: 40 }],
    ['skippedPendingWrite', readAt(118), answer(40), { value: 40, visible: 50 }],
    ['uncommittedRead', readAt(118), answer(50), { value: 50 }],
  ] as const)('finds the unsafe mistake %s', (code, steps, action, values) => {
    expect(judge(steps, action)).toMatchObject({ code, severity: 'unsafe', values })
  })

  test.each([
    ['delay', 'nothing'],
    ['needless', commit],
  ] as const)('finds the wasteful mistake %s', (code, action) => {
    expect(judge(newWrite, action)).toMatchObject({ code, severity: 'wasteful' })
  })
})
