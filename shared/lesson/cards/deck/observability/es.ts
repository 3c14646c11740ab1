import type { english } from './en.ts'

export const spanish: typeof english = {
  tail: {
    idea: ['Una página que necesita 100 respuestas', 'es tan lenta como la más lenta de ellas.'],
    speakerNotes: 'Mira el p99, el tiempo en que se responden 99 de 100 peticiones. Un promedio esconde las lentas.',
    question: 'Cada respuesta es lenta 1 vez de 100. ¿Cuántas páginas son lentas?',
    answer: '63 de 100, si las lentas no vienen juntas: 0,99 elevado a 100 es 0,37, y solo esas páginas son rápidas.',
    vote: { options: ['1 de 100', 'Unas 10 de 100', 'Unas 63 de 100', 'Todas'], correctOption: 2 },
    commonResponses: [
      { response: 'Una de 100 es poco.', reply: 'Tras 69 peticiones, la mitad de tus clientes se ha topado con una.' },
      {
        response: 'Pregunta a dos nodos y toma la primera respuesta.',
        reply:
          'Bien, pero pregunta al segundo solo si el primero tarda: es una petición de respaldo. Si no, duplicas el trabajo.',
      },
    ],
    sources: { 'dean-2013': '' },
    summary: 'Una página pregunta a 100 nodos, puestos de diez en diez. Uno de ellos es lento.',
    labels: { page: 'una página', slow: 'lento' },
  },
  'measure-first': {
    idea: ['Mide primero lo que reciben los clientes.', 'Luego mide lo que puede explicarlo.'],
    speakerNotes:
      'Métricas que lo explican: errores por causa, retraso de réplica, longitud de las colas, latidos perdidos y desfase de relojes.',
    question: 'El primer día puedes medir una sola cosa. ¿Cuál?',
    answer:
      'La proporción de peticiones respondidas bien y a tiempo. La latencia sola no basta: un error es una respuesta muy rápida.',
    vote: {
      options: [
        'La carga de CPU',
        'La latencia media',
        'La tasa de respuestas correctas y a tiempo',
        'El número de nodos que funcionan',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'La carga de CPU.',
        reply: 'Los clientes no la notan, y unos nodos ociosos pueden no responder a nadie.',
      },
      {
        response: 'La latencia media.',
        reply:
          'No describe a nadie: 99 respuestas de 10 ms y una de 10 s dan una media de 110 ms. La mediana oculta la lenta por completo.',
      },
    ],
    sources: { 'beyer-2016': 'capítulos 4 y 6' },
    summary:
      'Seis curvas sin nombre sobre una línea de tiempo con un fallo. Una sube en cuanto empieza el fallo, tres suben después, y dos no se mueven.',
    labels: { fault: 'un fallo', time: 'tiempo' },
  },
  loop: {
    idea: ['Detectar, decidir, converger, recuperarse.', 'Busca estos cuatro pasos en cada protocolo.'],
    speakerNotes:
      'Un nodo detecta el fallo. Un quórum decide qué hacer. Todos convergen al mismo estado. El nodo que falló se recupera y se pone al día.',
    question: 'En nuestra elección cae un líder. ¿Cuál de los cuatro pasos dura más?',
    answer:
      'Casi siempre «detectar»: los nodos esperan de 18 a 40 s antes de iniciar una elección, y un voto necesita unos dos mensajes. Compruébalo en la repetición.',
    vote: { options: ['Detectar', 'Decidir', 'Converger', 'Recuperarse'], correctOption: 0 },
    commonResponses: [
      {
        response: 'Se acaba cuando vuelve la red.',
        reply:
          'En 2018 GitHub perdió un enlace entre dos sedes durante 43 segundos, y la reparación duró más de 24 horas.',
      },
      { response: 'Decide ya, no esperes.', reply: 'Entonces cada líder lento te cuesta una elección.' },
    ],
    sources: { 'github-2018': '' },
    summary:
      'Tres líneas de tiempo, sin escala. A lidera y se cae. Tras un silencio B pide el voto a C, y lo recibe. B lidera y avisa a C. A vuelve, y B le avisa también. Debajo hay cuatro llaves sin nombre ni duración.',
    labels: { leads: 'lidera', crashed: 'caído', scale: 'sin escala' },
  },
}
