import { STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { done, joinAt, openAt, until } from '../../../server/harness/classroom.ts'
import type { TestPage } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { OTHER_LAPTOP, RawLine, studentAs } from '../../raw-line.ts'

const STUDENTS = 40
/** More than a class holds, so that the last ones find it full. */
const NAMES = STUDENTS_MAX + 16

/** Joins the real students one at a time from one address, and counts those who are refused. */
async function joinAll(url: string, code: string): Promise<{ pages: TestPage[]; refused: number }> {
  const pages: TestPage[] = []
  let refused = 0
  for (let n = 1; n <= STUDENTS; n++)
    await joinAt(url, code, studentAs(`Student ${n}`, undefined)).then(
      page => {
        pages.push(page)
      },
      () => {
        refused++
      },
    )
  return { pages, refused }
}

export const madeUpNames: Attack = {
  tried: 'one student fills a class with invented names, with and without a line behind each',
  async run({ victim: { url } }) {
    let pushed = 0
    for (const keepsLines of [false, true]) {
      const { code, secret } = await openAt(url)
      const instructor = await joinAt(url, code, { role: 'host', secret })
      const lines: RawLine[] = []
      for (let n = 1; n <= NAMES; n++) {
        const line = await RawLine.join(
          url,
          code,
          studentAs(`Nobody ${n}`, undefined),
          keepsLines ? OTHER_LAPTOP : undefined,
        ).catch(() => null)
        if (line === null) {
          pushed++
          continue
        }
        line.answersPings = true
        lines.push(line)
        await until('a seat, or none', () => line.token !== undefined || line.isOver)
        if (line.isOver) pushed++
        if (!keepsLines) line.end()
      }
      // Connected fake names look like students. The instructor is notified and removes them with one command.
      if (keepsLines) {
        await instructor.first('notice', ({ text }) => text.startsWith('The list of this class is full.'))
        const first = [...instructor.lobby.clusters]
          .flatMap(({ seats }) => [...seats])
          .find(({ name }) => name === 'Nobody 1')
        foiled(first !== undefined, 'the instructor does not see the invented names')
        await done(instructor.command({ kind: 'remove', student: first.student, alike: true }))
      }
      const { pages, refused } = await joinAll(url, code)
      foiled(
        refused === 0,
        `${refused} of ${STUDENTS} students found the class full of names ${keepsLines ? 'with' : 'without'} a line`,
      )
      await until('the invented names to be gone', () => instructor.lobby.here === STUDENTS)
      foiled(
        pages.every(({ closed }) => closed === null),
        'a student was pushed out',
      )
      for (const line of lines) line.end()
    }
    return `all ${STUDENTS} students found a place twice, once after a step of the instructor; ${pushed} names more found none`
  },
}
