import { expect, test } from 'vitest'
import { fetchClassWork } from '#client/api/work.ts'
import { exercisePath } from '#shared/wire/homework.ts'
import { texts } from '#text/homework'
import { texts as tabTexts } from '#text/homework-tab'
import { routeFetchTo, unwrap } from '../../server/coursework/work-fixtures.ts'
import stored from '../../server/store/version-2.0.1/classes.json' with { type: 'json' }
import { createDataFolder } from '../../server/store/version-2.0.1/data-folder.ts'
import { setUpSite } from '../harness/site.ts'

const site = setUpSite(() => ({ folder: createDataFolder() }))

test('homework at help level L3 tells the student and the instructor that it must be set again', async () => {
  const { code, key } = stored.finished
  routeFetchTo(() => site.url)
  const { exercises } = await unwrap(fetchClassWork(stored.finished))
  const student = await site.visit(`${exercisePath(code, exercises[0]!)}#name=Student+1&seat=${stored.studentKey}`)
  await student.waitForText(texts.notPlayable)
  await student.find('.homework-foot', texts.handInAgain)
  expect(student.all('.homework-brief button')).toEqual([])
  await (await site.visit(`/grades?class=${code}&tab=homework#${key}`)).waitForText(tabTexts.notPlayable)
})
