import { describe, expect, test } from 'vitest'
import { drawLesson, NO_PROGRESS, pickOption, prepareCoachLesson } from '#client/model/student/coach-lesson.ts'
import type { LessonProgress } from '#client/model/student/coach-lesson.ts'
import { missions } from '#shared/missions/index.ts'
import { WIDE_BOARD } from '#shared/sim/model/view/board.ts'

describe('a lesson of the coach', () => {
  const mission = missions['quorum-store']!
  const prepared = prepareCoachLesson(mission, { ownNode: 'A', role: undefined }, mission.play.coach(undefined)[1]!)
  const after = (...ids: string[]) => ids.reduce((progress, id) => pickOption(prepared, progress, id), NO_PROGRESS)
  const draw = (progress: LessonProgress, lesson = prepared) =>
    drawLesson(lesson, progress, { size: WIDE_BOARD, explored: {} })
  const showsFault = (progress: LessonProgress, lesson = prepared): boolean =>
    JSON.stringify(draw(progress, lesson)).includes('"fault"')

  test('draws a risk only after a wrong pick, and goes on as if that had not happened', () => {
    expect(showsFault(NO_PROGRESS)).toBe(false)
    expect(showsFault(after('reply-value'))).toBe(true)
    expect(draw(after('reply-value', 'write-back'))).toEqual(draw(after('write-back')))
  })

  test('shows the situation unchanged after a detour', () => {
    const otherOptions = { 'reply-value': { title: 'Allowed', text: 'It does not help.', isDetour: true } } as const
    const board = draw(after('reply-value'), { ...prepared, lesson: { ...prepared.lesson, otherOptions } })
    expect(board.marks.map(({ shapes }) => shapes)).toEqual(draw(NO_PROGRESS).marks.map(({ shapes }) => shapes))
  })

  test('ignores an option that was undone, and any pick after the right one', () => {
    expect(after('wait', 'wait', 'write-back', 'reply-fail')).toEqual({ wrongPickIds: ['wait'], frameIndex: 0 })
  })

  test('plays the sequel one step at a time', () => {
    const kinds = prepared.frames.flatMap(({ node }) => node.events[0]?.kind ?? [])
    expect(kinds).toEqual(['sent', 'delivered', 'delivered'])
  })

  test("keeps a handle only while its action is one of the card's options", () => {
    const hasDrag = (lesson: typeof prepared): boolean =>
      draw(NO_PROGRESS, lesson).marks.some(({ handle }) => handle?.kind === 'drag')
    const options = prepared.situation.options.filter(({ id }) => id !== 'write-back')
    expect(hasDrag(prepared)).toBe(true)
    expect(hasDrag({ ...prepared, situation: { ...prepared.situation, options } })).toBe(false)
  })
})
