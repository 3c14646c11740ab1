import { INSTRUCTOR_PAGES_MAX } from '#shared/classroom/limits.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { createTestClass, joinAt, textOf } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const TRIES = 60

export const manyInstructorViews: Attack = {
  description: 'a co-instructor opens instructor views by the dozen, and then one of them again and again',
  async run({ target: { url } }) {
    const { instructor, opened } = await createTestClass(url, 0)
    const co = (await instructor.first('instructorWelcome')).links?.coInstructor ?? ''
    const canOpen = (secret: string, device: string): Promise<boolean> =>
      joinAt(url, opened.code, { role: 'instructor', secret, device }).then(
        () => true,
        (error: Error & { code?: number }) => {
          assertBlocked(
            error.code === JOIN_ERROR_CODES.full && textOf(error.message).endsWith('try again.'),
            `a page read: ${error.message}`,
          )
          return false
        },
      )
    let open = 0
    while (open < TRIES && (await canOpen(co, `page${open}`))) open++
    assertBlocked(open === INSTRUCTOR_PAGES_MAX, `${open} instructor views are open`)
    let reconnects = 0
    while (reconnects < TRIES && (await canOpen(co, 'page0'))) reconnects++
    assertBlocked(reconnects > 0 && reconnects < TRIES, `an instructor view came back ${reconnects} times`)
    assertBlocked(await canOpen(opened.secret, 'tablet'), 'the host is shut out')
    return `${open} came in, one came back ${reconnects} times, then each was told why not; the host still came in`
  },
}
