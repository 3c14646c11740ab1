import { texts as english } from './en/boot.ts'
import { texts as spanish } from './es/boot.ts'
import { language } from './language.ts'

export const texts = language === 'en' ? english : spanish
