import '../../style/index.css'
import '../play/style/index.css'
import '../solo/solo.css'
import './homework.css'
import { mount } from '../../components/mount.ts'
import { loadTheme } from '../../link/storage/seats.ts'
import { texts } from '../../texts/homework.ts'
import { HomeworkPage, Unopened } from './homework-page.tsx'
import { makeHomework } from './homework.ts'
import { open } from './opening.ts'

document.documentElement.dataset['theme'] = loadTheme()
document.title = texts.pageTitle
const opened = await open(location.search)
mount(opened.ok ? <HomeworkPage homework={makeHomework(opened.value)} /> : <Unopened reason={opened.reason} />)
