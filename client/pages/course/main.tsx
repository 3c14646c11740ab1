import '../../style/index.css'
import './course.css'
import { texts } from '#text/course'
import { mount } from '../../components/mount.ts'
import { loadTheme } from '../../storage/seats.ts'
import { CoursePage } from './course-page.tsx'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.pageTitle
mount(<CoursePage />)
