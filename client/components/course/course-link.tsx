import { texts } from '#text/common'
import { coursePath } from '../../navigation/paths.ts'

/** Leads back to the course page, at a topic or else where the student stopped. */
export const CourseLink = ({ topicId }: { topicId?: string | undefined }) => (
  <a class="link" href={coursePath(topicId)}>
    {texts.course}
  </a>
)
