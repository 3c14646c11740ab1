import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { texts as coachText } from '#text/coach'
import { texts as stageText } from '#text/stages'
import { setUpStories } from './story.ts'

const { briefStory } = setUpStories()
const missionId = 'quorum-store'
const { unguidedNote, cooperativeNote } = missions['heartbeat']!.lesson

/** Briefs a cluster of five. Returns the story, and the briefings of its first student and of the projector view. */
async function brief(options: Parameters<typeof briefStory>[0]) {
  const story = await briefStory({ clusterSize: 5, ...options })
  const projector = await story.openProjector()
  await story.a.find('.briefing-text')
  await projector.find('.projector-brief', /\w/)
  return { ...story, projector, pages: [story.a, projector] }
}

describe('a briefing', () => {
  test('introduces the cluster to a student before the coach, and names nobody on the projector', async () => {
    const { a, projector } = await brief({ missionId, stage: 'guided' })
    await a.findControl('button', coachText.skip)
    expect(a.texts('.briefing-you b')).toEqual(['Ada'])
    expect(a.texts('.seat-list :is(text, b)').join()).toBe('B,Bo,C,Bot,D,Bot,E,Bot')
    expect(projector.text()).not.toMatch(/\b(Ada|Bo)\b/)
  })

  test.each([
    { stage: 'guided', names: ['Ada', 'Bo'], isAsked: true },
    { stage: 'guided', names: ['Ada'], isAsked: false },
  ] as const)('of $stage with $names asks for silence: $isAsked', async ({ isAsked, ...options }) => {
    const { pages } = await brief({ missionId, ...options })
    expect(pages.map(page => page.text().includes(stageText.silence))).toEqual([isAsked, isAsked])
  })

  test.each([
    { who: 'a student among bots', names: ['Ada'], note: unguidedNote },
    { who: 'classmates', names: ['Ada', 'Bo'], note: cooperativeNote },
  ])('tells $who what is new in Unguided', async ({ names, note }) => {
    const { pages } = await brief({ missionId: 'heartbeat', stage: 'unguided', names })
    for (const page of pages) expect(page.texts('.stage-news p')).toEqual([`${note} ${stageText.unguided}`])
  })

  test('of Guided has news only if the stage is cooperative', async () => {
    const plain = await brief({ missionId, stage: 'guided' })
    expect(plain.a.all('.stage-news')).toEqual([])
    const { a } = await brief({ missionId: 'logical-clocks', stage: 'guided' })
    expect(a.texts('.stage-news p')).toEqual([missions['logical-clocks']!.lesson.cooperativeNote])
  })
})
