// Draws the story that a messy class would project, and prints its sentences, without building the pages:
// `npm run shots -- stories MISSION[,MISSION] FOLDER [--seed N] [--clusters N] [--kind class|example|safe] [--steps]
// [--es] [--light] [--size WxH]`. A class without a projectable story gets the example.

import { parseArgs } from 'node:util'
import { exampleOf } from '#shared/missions/examples.ts'
import type { Recording } from '#shared/recording/format.ts'
import { ballotOf, questionViewOf } from '#shared/review/story/vote.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { inLanguage } from '../helpers/in-language.ts'
import { missionsIn } from '../shared/missions/spanish-missions.ts'
import { playMessyRound } from '../shared/review/story/messy-round.ts'
import { printStory } from '../shared/review/story/print-story.ts'
import { analyse, sampleRound } from '../shared/review/story/samples.ts'
import { findProjectedStory } from '../shared/review/story/story-source.ts'
import { openStoryPage } from './open-story-page.ts'
import { PICTURE_OPTIONS, drawPictures } from './pictures.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    ...PICTURE_OPTIONS,
    clusters: { type: 'string', default: '8' },
    kind: { type: 'string', default: 'class' },
    steps: { type: 'boolean', default: false },
    size: { type: 'string', default: '1366x768' },
  },
})
const [ids = '', folder = fail('expected missions and a folder')] = positionals
const [width = 0, height = fail('expected a size such as 1366x768')] = values.size.split('x').map(Number)
const language = values.es ? 'es' : 'en'
const seed = Number(values.seed)

async function findStory(id: string) {
  const mission = missionsIn[language][id] ?? fail(`there is no mission ${id}`)
  const storyOf = (recording: Recording) => inLanguage(language, () => analyse(mission, recording).story)
  if (values.kind === 'safe') return { name: `${id}-safe`, story: storyOf(sampleRound(mission, seed, 'safe')) }
  const length = values.kind === 'class' ? Number(values.clusters) : 0
  const rounds = Array.from({ length }, (_, index) => playMessyRound(mission, seed + index))
  const story = await findProjectedStory(mission, rounds, language)
  if (story !== undefined) return { name: `${id}-${story.cluster}`, story }
  return { name: `${id}-example`, story: storyOf(exampleOf(mission) ?? fail(`${id} has no example`)) }
}

const stories = await Promise.all(ids.split(',').map(findStory))
await drawPictures(folder, { width, height }, async (page, shoot) => {
  await openStoryPage(page, language, values.light ? 'light' : 'dark')
  for (const { name, story } of stories) {
    const { steps } = story
    process.stdout.write(`\n${[name, ...printStory(story)].join('\n')}\n`)
    if (story.vote !== null && values.steps) {
      const { text, options } = ballotOf(story.vote)
      const words = { heading: story.vote.symptom, sentence: `${text} ${options.join(' / ')}`, note: story.vote.legend }
      const question = { ...steps[0]!, ...questionViewOf(steps[0]!.diagram), ...words }
      await page.evaluate(props => storyPage.show(props), { steps: [question], index: 0 })
      await shoot(`${name}-0-vote`)
    }
    for (const [index, { kind }] of steps.entries()) {
      if (!values.steps && kind !== 'harm' && index < steps.length - 1) continue
      await page.evaluate(props => storyPage.show(props), { steps, index })
      await shoot(`${name}-${index + 1}-${kind}`)
    }
  }
})
