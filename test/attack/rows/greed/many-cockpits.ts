import { INSTRUCTOR_PAGES_MAX } from '#shared/classroom/limits.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import { classOf, joinAt } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const TRIES = 60

export const manyInstructorViews: Attack = {
  tried: 'a co-instructor opens cockpits by the dozen, and then one of them again and again',
  async run({ victim: { url } }) {
    const { instructor, opened } = await classOf(url, 0)
    const co = (await instructor.first('hostWelcome')).links?.coInstructor ?? ''
    const opens = (secret: string, device: string): Promise<boolean> =>
      joinAt(url, opened.code, { role: 'host', secret, device }).then(
        () => true,
        (error: Error & { code?: number }) => {
          foiled(
            error.code === JOIN_ERROR_CODES.full && error.message.endsWith('try again.'),
            `a page read: ${error.message}`,
          )
          return false
        },
      )
    let open = 0
    while (open < TRIES && (await opens(co, `page${open}`))) open++
    foiled(open === INSTRUCTOR_PAGES_MAX, `${open} cockpits are open`)
    let again = 0
    while (again < TRIES && (await opens(co, 'page0'))) again++
    foiled(again > 0 && again < TRIES, `a cockpit came back ${again} times`)
    foiled(await opens(opened.secret, 'tablet'), 'the host is shut out')
    return `${open} came in, one came back ${again} times, then each was told why not; the host still came in`
  },
}
