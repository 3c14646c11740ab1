import { describe, expect, test } from 'vitest'
import {
  addCue,
  createDraft,
  moveSelected,
  newCue,
  originsOf,
  planOfDraft,
  removeSelected,
  replaceSelected,
  splitAllDecks,
} from '#client/pages/instructor/lesson/plans/edits.ts'
import { canBeAsked, withoutEmptyOptions } from '#client/pages/instructor/lesson/material/parts.tsx'
import { newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { missionIdAt } from '#shared/lesson/plans/rounds.ts'

const slide = { kind: 'text', title: 'Welcome', markdown: '' } as const
const draftAt = (step: number) => createDraft(firstLesson, 'Mine', { step, cue: 0 })

describe('the draft of a lesson', () => {
  test('moves a slide into the next step, with its minute', () => {
    const draft = moveSelected(addCue(createDraft(firstLesson, 'Mine', { step: 1, cue: 1 }), slide), 1)
    expect(planOfDraft(draft).steps.slice(1, 3)).toMatchObject([
      firstLesson.steps[1],
      { minutes: 2, cues: [slide, { kind: 'rules' }] },
    ])
    expect(originsOf(draft).slice(0, 6)).toEqual([0, 1, 2, null, 3, 4])
  })

  describe('with a second round', () => {
    const draft = addCue(createDraft(newLesson('heartbeat'), 'Mine', { step: 1, cue: 0 }), newCue('round', 'paxos'))
    const outlineOf = ({ plan }: typeof draft): string[] =>
      plan.steps.map(({ kind }, step) => (kind === 'play' ? missionIdAt(plan, { step, cue: 0 }) : kind))

    test('has it and its debrief after the debrief of the first', () =>
      expect(outlineOf(draft)).toEqual(['orient', 'heartbeat', 'debrief', 'paxos', 'debrief']))

    test('moves it with its debrief', () => {
      expect(outlineOf(moveSelected(draft, -1))).toEqual(['orient', 'paxos', 'debrief', 'heartbeat', 'debrief'])
      expect(moveSelected(moveSelected(draft, -1), 1)).toEqual(draft)
      expect(moveSelected(draft, 1)).toEqual(draft)
    })

    test('removes it with its debrief', () =>
      expect(planOfDraft(removeSelected(draft)).steps).toEqual(newLesson('heartbeat').steps))

    test('shortens its step with it', () =>
      expect(replaceSelected(draft, { kind: 'round', minutes: 3 }).plan.steps[3]?.minutes).toBe(4))
  })

  test.each([0, 2, 5])('is unchanged by adding a slide at step %i and removing it', step =>
    expect(planOfDraft(removeSelected(addCue(draftAt(step), slide))).steps).toEqual(firstLesson.steps),
  )

  test("gives the mission's puzzle a step of five minutes", () =>
    expect(planOfDraft(addCue(draftAt(2), newCue('puzzle', 'lease'))).steps[3]).toEqual({
      kind: 'puzzle',
      minutes: 5,
      cues: [{ kind: 'puzzle', puzzle: 'gc-pause' }],
    }))

  test('adds Compare screens as a step with its question and its answer', () =>
    expect(planOfDraft(addCue(draftAt(8), newCue('screens'))).steps[9]).toMatchObject({
      kind: 'screens',
      cues: [{ part: 'question' }, { part: 'answer' }],
    }))

  test('continues a deck in a new step when its own is full, and keeps the cues that follow', () => {
    const markdown = '# Part\n---\n'.repeat(70)
    const draft = splitAllDecks(addCue(draftAt(0), { kind: 'text', title: '', markdown }))
    const { steps } = planOfDraft(draft)
    expect(steps.slice(1, 3).map(({ cues }) => cues.length)).toEqual([60, 10])
    expect(steps.toSpliced(1, 2)).toEqual(firstLesson.steps)
  })

  test.each(['a\n---\nexclude: true\nSolution', '<!-- _class: lead -->\na\n\n***\n\nb', 'a\n???\nb\n--\nc'])(
    'is saved with the stored slide %j as it is',
    markdown => {
      const draft = addCue(draftAt(0), { kind: 'text', title: '', markdown })
      expect(splitAllDecks(draft)).toEqual(draft)
    },
  )

  test('refuses options that differ only in their comments', () =>
    expect(canBeAsked({ kind: 'question', text: '?', options: ['A', 'A <!-- right -->'] })).toBe(false))

  test('does not move the first entry up', () => expect(moveSelected(draftAt(0), -1)).toEqual(draftAt(0)))

  test('keeps the right answer when it drops an empty option', () =>
    expect(
      withoutEmptyOptions({ kind: 'question', text: '?', options: ['A', ' ', 'B'], right: { option: 2, why: '' } }),
    ).toMatchObject({ options: ['A', 'B'], right: { option: 1 } }))
})
