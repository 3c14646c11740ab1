import type { english } from '../coach.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  open: 'Practica unas situaciones',
  openAgain: 'Practica otra vez',
  note: 'Un minuto. No puntúa, y la clase no te espera.',
  loading: 'Cargando la práctica.',
  notLoaded: 'La práctica no se cargó. Revisa tu red y recarga la página.',
  skip: 'Saltar la práctica',
  paused: 'En pausa',
  progress: (n, count) => `Práctica ${n} de ${count}`,
  youAre: node => `En esta práctica eres el nodo ${node}.`,
  firstSituation: 'El tablero muestra solo lo que sabe tu nodo. Aquí puedes probar todas las opciones.',
  newSituation: 'Esta es una situación nueva.',
  choose: 'Elige abajo. El tiempo está detenido.',
  risk: 'Lo que podría pasar',
  undone: 'Jugada deshecha. Inténtalo otra vez.',
  right: 'Correcto.',
  watch: 'Mira el tablero.',
  chosen: option => `Elegiste: ${option}`,
  next: 'Siguiente',
  finish: 'Terminar la práctica',
}
