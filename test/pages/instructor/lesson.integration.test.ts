import { describe, expect, test } from 'vitest'
import { missionLesson } from '#shared/lesson/plans/presets.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { topics } from '#shared/lesson/topics.ts'
import { texts as homeText } from '#text/class-home'
import { texts as betweenText } from '#text/between-rounds'
import { texts } from '#text/instructor'
import { texts as frameText } from '#text/instructor-frame'
import { texts as viewText } from '#text/instructor-view'
import { texts as controlText } from '#text/lesson-controls'
import { texts as cardIndex } from '#text/lesson/card-index'
import { texts as reflectionText } from '#text/lesson/sheets/reflection'
import { texts as heartbeatText } from '#text/missions/heartbeat'
import { texts as playText } from '#text/play'
import { texts as projectorText } from '#text/projector'
import { texts as puzzleText } from '#text/puzzle-step'
import { texts as quorumPuzzles } from '#text/puzzles/quorum-store'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as slideText } from '#text/slides'
import { texts as scriptText } from '#text/lesson-scripts'
import { texts as stageText } from '#text/stages'
import { texts as debriefText } from '#text/student-debrief'
import { texts as voteText } from '#text/vote'
import { until } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import { continueToClosing } from '../student/steps.ts'
import {
  advanceUntilShown,
  openClass,
  pressSpaceFor,
  showDrawerSection,
  showSection,
  stepThroughStory,
} from './steps.ts'

const { next, results, steps, edit, choose } = lessonPlanText

describe('a lesson', () => {
  const site = setUpSite()

  test('runs with Space alone, from the lobby to the chart with arrows', async () => {
    const { instructor, students, command, openView, openProjector } = await openClass(site, 2)
    const ada = students[0]!
    const script = scriptText.missions['quorum-store']
    await command({ kind: 'stand-in', afterS: 0 })
    const [view, projector] = [await openView(), await openProjector()]
    async function start(title: string, label: string): Promise<void> {
      await pressSpaceFor(view, label)
      await until('the round', () => instructor.lobby.phase === 'round')
      await projector.find('.projector-play', title)
      await command({ kind: 'speed', speed: 4 })
    }
    async function playUntilStep(name: string): Promise<void> {
      await until('the round to run', () => !instructor.lobby.paused)
      // Long steps spare the page most of its updates.
      while (instructor.lobby.phase === 'round') await site.clock.tick(500)
      await view.find('.frame-step b', name)
    }

    const puzzle = [next.puzzle, next.attack, next.predict, next.uncover]
    await pressSpaceFor(view, ...puzzle, ...puzzle, next.brief)
    await view.find('.frame-prompt', script.rules)
    await start(projectorText.practice, next.practice)
    await view.find('.frame-prompt', script.practice)
    await playUntilStep(frameText.phases.round({ n: 1 }))
    expect(ada.all('result')).toEqual([])

    await view.find('.runbook-list li', /\d:\d\d.*minority/)
    await start(projectorText.roundTitle({ n: 1 }), next.start)
    await advanceUntilShown(site, view, '.frame-bottom button', controlText.poll.button)
    await view.click('button', controlText.poll.button)
    const { question: asked } = await ada.first(
      'question',
      ({ question }) => question?.text.includes('minority') === true,
    )
    expect(asked?.correctAnswer).toBeNull()
    for (const [index, student] of students.entries())
      student.room.send('answer', { seq: 1, question: asked?.n, option: 2 * index, confidence: null })
    await view.waitForText(voteText.advice.talk({ percent: 50 }))
    await pressSpaceFor(view, voteText.again, next.votes, next.answer)
    await ada.first('question', ({ question }) => question?.disclosure === 'answer')
    await pressSpaceFor(view, viewText.bar.resume)
    await playUntilStep(steps.screens)
    await projector.find('.slide-screens', slideText.screens.question)
    await pressSpaceFor(view, lessonPlanText.screens.answer)
    await projector.find('.slide-screens', slideText.screens.answer)
    await pressSpaceFor(view, results.chart)
    await projector.find('.result-mark')
    expect(projector.all('.result-previous')).toEqual([])

    await pressSpaceFor(view, results.cause, next.vote, next.answer)
    await view.find('.notes', asked!.options[0])
    expect(await stepThroughStory(view, projector, cardIndex.silence.title)).toContain('what-if')
    await pressSpaceFor(view, cardIndex.silence.title, cardIndex.quorum.title, next.brief)
    await view.find('.frame-prompt', script.agree)

    // The students served nobody in round 1. Bots do better in their place, so the cluster moves on the chart.
    for (const student of students) await student.leave()
    await until('the empty seats', () => instructor.lobby.here === 0)
    await start(projectorText.roundTitle({ n: 2 }), next.start)
    await playUntilStep(steps.compare)
    await projector.find('.result-change .result-arrow')
    await projector.waitForText(projectorText.chart.unguided)
    await view.find('.frame-prompt', script['compare-stages'])
    await view.find('.frame-next', 'CAP')
  })

  test('can be skipped step by step, which leaves out the results of the skipped rounds', async () => {
    const view = await (await openClass(site, 1)).openView()
    await pressSpaceFor(view, next.puzzle)
    // Steps 6 and 7 review round 1, and step 10 begins with the chart of round 2.
    for (const n of [2, 3, 4, 5, 8, 9, 10, 11, 12, 13]) {
      await view.find('.frame-step', frameText.stepOf({ n, count: 13 }))
      if (n === 10) await view.find('.preview [data-card=cap]')
      await view.click('button', next.skipStep)
    }
    await view.click('button', frameText.end.label)
    await view.find('.instructor-lobby')
  })

  async function endFirstRoundEarly() {
    const created = await openClass(site, 1)
    await created.command(
      { kind: 'session', plan: missionLesson('quorum-store') },
      { kind: 'session-go', step: 4, cue: 0 },
      { kind: 'start', chaos: true },
    )
    const view = await created.openView()
    await view.find('.stage')
    await created.endRound()
    await view.find('.frame-step b', steps.debrief)
    return { ...created, view }
  }

  test('repeats a round that ended too early, and goes on to its debrief', async () => {
    const { view, instructor, endRound } = await endFirstRoundEarly()
    const secondRound = frameText.phases.round({ n: 2 })
    await view.click('button', next.repeat)
    await view.find('.frame-step b', secondRound)
    await pressSpaceFor(view, next.start)
    await view.find('.stage')
    await view.find('.frame-step b', secondRound)
    expect(instructor.lobby.stage).toBe('guided')
    await endRound()
    await view.find('.frame-step b', steps.debrief)
  })

  test('offers no setting that it would override, and no briefing outside its plan', async () => {
    const { view } = await endFirstRoundEarly()
    await showDrawerSection(view, 'round')
    await view.findByRole('radiogroup', { name: texts.setup.nodes })
    for (const label of [controlText.minutes.label, stageText.names.challenge, next.brief])
      expect(view.texts('.drawer-round').join()).not.toContain(label)
  })

  test('announces an own slide that follows the lobby', async () => {
    const view = await (await openClass(site)).openView()
    for (const name of [edit.open, edit.addSlide]) await view.click('button', name)
    await view.user.paste('Welcome')
    await view.click('button', edit.save)
    await view.find('.frame-next', next.text)
  })

  test('says that a pasted deck had a hidden slide', async () => {
    const view = await (await openClass(site)).openView()
    for (const name of [edit.open, edit.addSlide]) await view.click('button', name)
    await view.user.tab()
    await view.user.paste('---\nmarp: true\n---\n# One\n\n***\n\n<!-- _class: hidden -->\n# Solution\n\n***\n\n# Two')
    await view.find('[role=status]', `${edit.splitWithoutSettings({ count: 2 })} ${edit.hiddenLeftOut({ count: 1 })}`)
  })

  test.each([
    ['is hidden', 'exclude: true', edit.hiddenLeftOut({ count: 1 })],
    ['has a note without an end', 'One <!-- two', controlText.material.unusable.unclosedNote],
  ])('says beside the preview that a slide %s', async (_, markdown, notice) => {
    const view = await (await openClass(site)).openView()
    for (const name of [edit.open, edit.addSlide]) await view.click('button', name)
    await view.user.tab()
    await view.user.keyboard(markdown)
    await view.find('.material [role=status]', notice)
  })

  test('leads to the challenge from the briefing at which version 2.0 has left it', async () => {
    const { command, openView } = await openClass(site, 1)
    const plan = missionLesson('heartbeat')
    const step = plan.steps.findIndex(({ kind }) => kind === 'challenge')
    await command({ kind: 'session', plan }, { kind: 'session-go', step, cue: 0 }, { kind: 'brief' })
    const view = await openView()
    await pressSpaceFor(view, next.challenge)
    await view.find('.frame-next', next.closeChallenge)
  })

  test("is not needed for the mission's challenge, whose close Back undoes", async () => {
    const view = await (await openClass(site, 1)).openView()
    await showDrawerSection(view, 'lesson')
    await view.click('button', choose.challenge({ topic: topicHeading('quorum-store').name }))
    await pressSpaceFor(view, next.closeChallenge)
    await view.find('.frame-next', next.takeOff)
    await view.click('button', next.back)
    await view.find('.frame-next', next.closeChallenge)
  })

  test('shows the instructor what a worksheet asks', async () => {
    const { command, openView } = await openClass(site)
    await command({ kind: 'show', slide: { kind: 'sheet', sheet: 'reflection', minutes: 5, question: 2 } })
    const view = await openView()
    await view.find('.sheet-notes')
    expect(view.texts('.sheet-notes p')).toEqual([reflectionText.task, reflectionText.questions.notice])
  })

  test('of a single round leads through a second vote and two stories to the next round', async () => {
    const { instructor, students, endRound, openView } = await openClass(site, 2)
    const view = await openView()
    await view.click('radio', texts.activities.single[0])
    await pressSpaceFor(view, next.brief, next.start)
    await until('the round', () => instructor.lobby.phase === 'round')
    // Nobody has made a mistake, so the class discusses the example.
    await endRound()
    await pressSpaceFor(view, results.cause)
    await view.waitForText(betweenText.answerAloud)
    await pressSpaceFor(view, next.vote)
    const { question } = await instructor.first('question', message => message.question !== null)
    const right = question!.correctAnswer!.option
    for (const [index, student] of students.entries())
      student.room.send('answer', { seq: 1, question: question?.n, option: (right + index) % 3, confidence: null })
    await view.waitForText(betweenText.areRight({ right: 1, total: 2 }))
    await pressSpaceFor(view, voteText.again, next.answer)
    await students[0]!.first('question', message => message.question?.correctAnswer?.option === right)
    expect((await stepThroughStory(view, view, next.round)).join(' ')).toMatch(/what-if result$/)
    await pressSpaceFor(view, next.round)
    await view.find('.frame-next', next.start)
  })

  test('is timed, follows its runbook, and asks a question of the debrief on all screens', async () => {
    const { command, endRound, join, openView, openProjector } = await openClass(site)
    const [student, view, projector] = [await join(), await openView(), await openProjector()]
    const { text: cue } = heartbeatText.lesson.cues.crash
    const { question, answers } = heartbeatText.lesson.questions[1]
    const { poll } = controlText
    await command({ kind: 'set-up', missionId: 'heartbeat', level: 'L2', clusterSize: 3 }, { kind: 'brief' })
    await view.find('.runbook-list li', cue)
    await command({ kind: 'start', chaos: true }, { kind: 'session', plan: missionLesson('heartbeat') })
    await showSection(view, 'lesson')
    await view.find('.frame-step', new RegExp(`${frameText.onTime}.*${frameText.phases.round({ n: 1 })}`))
    await view.find('.runbook', heartbeatText.lesson.cues.opening.text)
    expect(view.texts('.runbook').join()).not.toContain(cue)
    await command({ kind: 'speed', speed: 4 })
    await advanceUntilShown(site, view, '.runbook', cue)
    await command({ kind: 'pause' })
    const reloaded = await openView()
    await showSection(reloaded, 'lesson')
    await reloaded.find('.runbook', cue)
    await endRound()

    await view.find('.frame-step b', steps.debrief)
    await showDrawerSection(view, 'questions')
    for (const name of [`${poll.this}: ${question}`, poll.sendAfter]) await view.click('button', name)
    await student.findByRole('heading', { name: question })
    await student.press('3')
    await student.waitForText(playText.questionAnswered)
    await view.find('dialog', poll.answered({ answered: 1, total: 1 }))
    await view.click('button', poll.show)
    await projector.waitForText(answers[2])
    await student.find('.vote', voteText.own)
    await view.click('button', poll.takeOff)
    await student.waitForNone('.vote')
    await continueToClosing(student)
    await student.findByRole('heading', { name: debriefText.inClass.questions })
  })

  test('without a mission follows the topic before it, runs with Space alone, and enters the history', async () => {
    const index = topics.findIndex(topic => !topic.hasMission)
    const [before, name = '', after] = topics.slice(index - 1).map(({ id }) => topicHeading(id).name)
    const earlier = missionLesson(topics[index - 1]!.id)
    const { command, openView } = await openClass(site, 1)
    await command({ kind: 'session', plan: { ...earlier, steps: earlier.steps.slice(0, 1) } })
    await command({ kind: 'session', plan: null })
    const view = await openView()
    await view.find('h2', name)
    await pressSpaceFor(view, homeText.start)
    for (let count = 0; count < 3; count++)
      await pressSpaceFor(view, next.puzzle, next.attack, next.predict, next.uncover)
    await view.find('.frame-mission', name)
    await pressSpaceFor(
      view,
      cardIndex[topics[index]!.cards[0]!].title,
      next.vote,
      next.votes,
      next.answer,
      next.dismiss,
      lessonPlanText.cues.home,
    )
    await view.find('.frame-next', next.end)
    expect((await view.find('.instructor')).textContent).not.toContain(before)
    await pressSpaceFor(view, next.end)
    await view.find('.past-lessons h3', lessonPlanText.titles.short({ name }))
    await view.find('h2', after)
  })

  test('gets a puzzle of the instructor’s choice in the editor', async () => {
    const view = await (await openClass(site)).openView()
    for (const name of [edit.open, edit.addCue, lessonPlanText.cues.puzzle]) await view.click('button', name)
    await view.select(edit.puzzle, 'second-opinion')
    await view.click('button', edit.start)
    await view.waitForNone('dialog')
    await pressSpaceFor(view, next.puzzle)
    await view.find('.preview', puzzleText.title(quorumPuzzles.staleRead.secondOpinion))
  })

  test('with own material is written, saved as a file, opened in a second class, presented and voted on', async () => {
    const question = 'What is a majority of five?'
    const why = 'Two groups of three share a node.'
    const author = await (await openClass(site)).openView()
    await author.click('button', edit.open)
    await author.fill(edit.name, 'Tuesday')
    await author.click('button', edit.addSlide)
    await author.user.paste('Why majorities?')
    await author.fill(edit.markdown, 'Any two majorities overlap.')
    await author.find('.text-slide', 'Any two majorities')
    await author.click('button', edit.addQuestion)
    await author.user.paste(question)
    await author.press('{Escape}')
    await author.reload()
    for (const name of [edit.openDraft, edit.file]) await author.click('button', name)
    await author.waitForText(controlText.poll.needs)
    await author.fill(controlText.poll.option({ n: 1 }), 'Two')
    await author.fill(controlText.poll.option({ n: 2 }), 'Three')
    await author.select(voteText.right, 'Three')
    await author.fill(voteText.why, why)
    for (const name of [edit.discard, edit.undo, edit.file]) await author.click('button', name)
    const file = await until('the file', () => author.downloads[0])

    const { join, openView, openProjector } = await openClass(site)
    const [student, view, projector] = [await join(), await openView(), await openProjector()]
    const upload = async (chosen: File) => view.user.upload(await view.find('dialog input[type=file]'), chosen)
    await view.click('button', lessonPlanText.label)
    await upload(file)
    await view.waitForText(choose.material({ slides: 1, questions: 1 }))
    const { badLine, inCue, max } = lessonPlanText.wrong
    for (const [good, bad, error] of [
      ['"first",', '"first"', badLine({ line: 4 })],
      ['"option": 1', '"option": 4', `${inCue({ step: 3, cue: 1 })}: "right.option" ${max.number({ bound: 1 })}`],
    ] as const) {
      await upload(new File([(await file.text()).replace(good, bad)], 'bad.json'))
      await view.waitForText(`bad.json: ${error}`)
    }
    await view.click('button', choose.start({ title: 'Tuesday' }))
    await view.find('.activity-panel > h2', 'Tuesday')
    await view.click('button', texts.activities.print)
    await expect.poll(() => view.printouts[0]).toMatch(new RegExp(`Any two majorities.*${voteText.right}: Three`, 's'))

    await pressSpaceFor(view, next.text)
    for (const tab of [projector, student]) await tab.find('.text-slide', 'Any two majorities')
    await view.click('button', edit.title)
    await view.fill(edit.slideTitle, 'Why quorums?')
    await view.click('button', edit.apply)
    await projector.waitForText('Why quorums?')
    await view.waitForNone('dialog')

    await pressSpaceFor(view, next.question)
    await student.click('button', 'Three')
    await view.waitForText(betweenText.areRight({ right: 1, total: 1 }))
    await pressSpaceFor(view, next.votes, next.answer)
    for (const tab of [projector, student]) await tab.waitForText(why)
    await pressSpaceFor(view, next.puzzle)
    await view.find('.frame-next', next.attack)
    // At the step's second puzzle, that button would do the same as skipping the step.
    await view.click('button', next.skipVote)
    await expect.poll(() => view.all('button', next.skipVote)).toEqual([])
    await view.click('button', next.skipStep)
    await pressSpaceFor(view, next.practice)
    await view.find('.stage')
    await view.press('f')
    await view.select(controlText.poll.ready, question)
    expect(await view.findControl('textbox', controlText.poll.option({ n: 2 }))).toHaveProperty('value', 'Three')
  })
})
