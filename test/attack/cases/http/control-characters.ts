import { joinAt, openClassAt, expectOk, startRound, until, textOf } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

/**
 * Matches characters that are invisible or reorder text: control characters, line separators and bidirectional
 * overrides.
 */
const HOSTILE = /[\p{Cc}\u2028\u2029\u200e\u200f\u202a-\u202e\u2066-\u2069]/u
const INVISIBLE = 'a\u0000\u0007\u001b[31m\u0085\u2028\u202eb\u2066c\r\nd'

export const controlCharacters: Attack = {
  description: 'control characters and reversed writing in every text field',
  async run({ target: { url } }) {
    const { code, secret } = await openClassAt(url, `T ${INVISIBLE}`)
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    const eve = await joinAt(url, code, { role: 'student', name: INVISIBLE })
    const { student } = await eve.first('welcome')
    const names = [
      eve.lobby.title,
      ...[...instructor.lobby.clusters].flatMap(({ seats }) => [...seats].map(({ name = '' }) => name)),
    ]
    await expectOk(instructor.command({ kind: 'rename', student, name: `R ${INVISIBLE}` }))
    const renamed = await until('the new name', () =>
      [...instructor.lobby.clusters]
        .flatMap(({ seats }) => [...seats].map(({ name }) => name))
        .find(name => name?.startsWith('R')),
    )
    const plan = await instructor.command({
      kind: 'plan',
      plan: { format: 'netsplit-plan/1', title: INVISIBLE, missionId: null, seed: null, steps: [] },
    })
    assertBlocked(!plan.ok, 'a plan may be called so')
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'message', student: null, text: INVISIBLE }))
    await expectOk(instructor.command({ kind: 'ask', text: INVISIBLE, options: [INVISIBLE, `2 ${INVISIBLE}`] }))
    const { question } = await eve.first('question', item => item.question !== null)
    const text = textOf(await eve.first('notice'))
    // Only a question may have several lines.
    const questionLines = question?.text.replaceAll('\n', ' ') ?? ''
    const displayedTexts = [...names, renamed, text, questionLines, ...(question?.options ?? [])].filter(
      item => item !== '',
    )
    const bad = displayedTexts.filter(item => HOSTILE.test(item))
    assertBlocked(displayedTexts.length >= 7 && bad.length === 0, `students were shown ${JSON.stringify(bad[0])}`)
    return `${displayedTexts.length} texts were cleaned, one was refused`
  },
}
