import { describe, expect, test } from 'vitest'
import { discussionOf } from '#client/model/result-slides.ts'
import { missions } from '#shared/missions/index.ts'
import type { ClassStory } from '#shared/review/story/class-stories.ts'

const mission = missions['election']!
const storyOf = (cluster: number | null, code?: string) =>
  ({
    cluster,
    steps: [{}],
    vote: code ? {} : null,
    incident: code ? { mistake: { code } } : null,
  }) as unknown as ClassStory
const central = storyOf(0, mission.scoring.centralMistakes[0])
const other = storyOf(1, 'other')
const correct = storyOf(2)
const example = { ...central, cluster: null }

describe('discussionOf', () => {
  test.each([
    ['a central mistake alone', {}, [central, example], [central]],
    ['the example after another mistake', {}, [other, example, central], [other, example]],
    ['what a faultless class did after the example', {}, [example, correct], [example, correct]],
    ["the class's own story after a start position", { position: 'any' }, [example, correct], [correct]],
  ] as const)('tells %s', (_, round, stories, told) =>
    expect(discussionOf(mission, round, stories, undefined)).toMatchObject({ frames: told.map(story => ({ story })) }),
  )

  test('waits for a chosen story rather than show another', () =>
    expect(discussionOf(mission, {}, [central], 1)).toBe('pending'))
})
