import { isClear, matchStudents, preselectedOf } from '#shared/lesson/term/gradebook/match.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { rosterOf } from '../../../shared/lesson/term/small-term.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { createClassWithAdaAndEve } from './fixtures.ts'

export const borrowedName: Attack = {
  description: "a stranger types a student's name or address before she does, to get her row in the gradebook",
  async run({ target: { url } }) {
    const { secret, request } = await createClassWithAdaAndEve(url)
    for (const name of ['Ana García', 'ana@uni.example', 'Ana García']) await request('', 'POST', '/students', { name })
    const { students } = (await request<ClassWork>(secret, 'GET', '')).body
    const { people } = rosterOf('Name,Email\nAna García,ana@uni.example')
    const { matches, suggestions } = matchStudents(students, people, new Set(students.map(({ id }) => id)))
    assertBlocked(matches.size === 0, 'a typed name got the row without confirmation')
    const fitting = suggestions.filter(({ candidates }) => candidates.length > 0)
    assertBlocked(fitting.length === 2, `${fitting.length} students were offered for the row, not 2`)
    assertBlocked(
      fitting.every(item => preselectedOf(item) === undefined && !isClear(item)),
      'one of the two was preselected',
    )
    assertBlocked(
      fitting.every(({ student }) => student.joinedBy === 'work' && student.joinedAtMs !== undefined),
      'the instructor cannot see when and how they came',
    )
    return 'nobody got the row, and both are shown with when and how they came'
  },
}
