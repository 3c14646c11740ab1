import { describe, expect, test } from 'vitest'
import { describeChosenCause } from '#client/localized/chosen-cause-text.ts'
import { listParameters } from '#client/pages/projector/parameters.ts'
import { analyseRoundInSteps, chooseCauseInSteps } from '#shared/review/debrief/cause/choose.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { playPacedClass } from '../../shared/analysis/paced-class.ts'

const quorumStore = missions['quorum-store']!

describe('describeChosenCause', () => {
  const strategyOf = (seat: number): string => (seat === 0 ? 'agreeing' : 'good')
  const { recording } = playPacedClass(quorumStore, { seed: 3, paceMs: 3_000, minutes: 2, strategyOf })
  const round = runToCompletion(analyseRoundInSteps(quorumStore, recording))
  const future = runToCompletion(chooseCauseInSteps(quorumStore, [round]))!

  test('words a future as a what-if, from the decision on', () => {
    const { title, label } = describeChosenCause(future)
    expect(title).toMatch(/^What could have happened: /)
    expect(label).toMatch(/^What-if: everything after \d:\d\d is simulated\.$/)
  })

  test('words a real case as a fact', () => {
    const wording = describeChosenCause({ ...future, source: 'class' })
    expect(wording).toMatchObject({ title: future.slide.symptom, label: null })
  })
})

describe('listParameters', () => {
  test('gives chosen and default values, and the number of nodes', () => {
    expect(listParameters(quorumStore, 7, { readQuorum: 2 })).toEqual([
      'R, read quorum: 2',
      'W, write quorum: 4',
      'N, number of nodes: 7',
    ])
  })

  test('is empty for a mission without parameters', () => {
    expect(listParameters(missions['election']!, 5)).toEqual([])
  })
})
