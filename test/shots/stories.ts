// Draws the stories of a violation and of a safe round, and prints their sentences, without building the pages:
// `npm run shots -- stories MISSION[,MISSION] FOLDER [--seed N] [--count N] [--steps] [--es] [--light] [--size WxH]`.

import { parseArgs } from 'node:util'
import { fail } from '#shared/sim/model/assert.ts'
import type { StoryStep } from '#shared/sim/model/view/story.ts'
import { inLanguage } from '../in-language.ts'
import { missionsIn } from '../shared/missions/spanish-missions.ts'
import { sampleStory } from '../shared/review/story/samples.ts'
import { openStoryPage } from './open-story-page.ts'
import { PICTURE_OPTIONS, drawPictures } from './pictures.ts'

/** How many seeds are tried for each story. Not every seed has one. */
const SEEDS_PER_STORY = 10

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    ...PICTURE_OPTIONS,
    count: { type: 'string', default: '1' },
    steps: { type: 'boolean', default: false },
    size: { type: 'string', default: '1366x768' },
  },
})
const [ids = '', folder = fail('expected missions and a folder')] = positionals
const [width = 0, height = fail('expected a size such as 1366x768')] = values.size.split('x').map(Number)
const language = values.es ? 'es' : 'en'
const count = Number(values.count)

function findStories(id: string, outcome: 'violation' | 'safe') {
  const mission = missionsIn[language][id] ?? fail(`there is no mission ${id}`)
  const found: { name: string; steps: readonly StoryStep[] }[] = []
  for (let tried = 0; found.length < count && tried < count * SEEDS_PER_STORY; tried++) {
    const seed = Number(values.seed) + tried
    const story = inLanguage(language, () => sampleStory(mission, seed, outcome))
    if (story !== null) found.push({ name: `${id}-${outcome}-${seed}`, steps: story.steps })
  }
  if (found.length < count) process.stdout.write(`${id}-${outcome}: found ${found.length} of ${count} stories\n`)
  return found
}

const stories = ids.split(',').flatMap(id => [...findStories(id, 'violation'), ...findStories(id, 'safe')])
await drawPictures(folder, { width, height }, async (page, shoot) => {
  await openStoryPage(page, language, values.light ? 'light' : 'dark')
  for (const { name, steps } of stories) {
    process.stdout.write(`\n${name}: ${steps[0]?.diagram.messages.length} messages\n`)
    for (const [index, { kind, heading, sentence, note }] of steps.entries()) {
      process.stdout.write(`${index + 1}. ${heading}: ${sentence}${note === null ? '' : ` (${note})`}\n`)
      if (!values.steps && kind !== 'harm' && index < steps.length - 1) continue
      await page.evaluate(props => storyPage.show(props), { steps, index })
      await shoot(`${name}-${index + 1}-${kind}`)
    }
  }
})
