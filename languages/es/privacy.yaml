# Spanish: notes of omission and sensitive subjects. Keys: extractors/languages/privacy-words.ts.
omissions: [omit*, omíta*, suprim*, eliminad*, se elimina, excluid*, se excluye,
  no (se incluye|figura|aparece|incluir|para), (solo|sólo) en]
copies: [copia*, versión, versiones, ejemplar*, acta (que|enviada|publicada|pública|remitida), web, tablón,
  publicación, difusión]
subjects:
  - arrears: [moros*, impag*, adeuda*, deuda* de, cuotas (pendientes|atrasadas), atrasos, embargo de, monitorio,
      apremio*]
  - health: [baja (médica|por enfermedad|laboral), enfermedad, enferm*, hospitaliz*, diagnóstic*, cáncer, depresión,
      demencia, incapacidad, discapacidad, embarazada]
  - relief: [ayuda* (social*|de emergencia|económica*), beneficencia, socorro*, renta mínima, indigen*, pobreza]
  - children: [acogimiento*, custodia, tutela*, desamparo, paternidad, (su|sus) (hijo*|hija*)]
  - discipline: [disciplinari*, sancion*, sanción, amonesta*, apercibi*, expulsión, expulsad*, denuncia* (a|contra),
      queja* contra, robo, acoso, desahucio*]
  - employment: [despid*, despedid*, cese de, finiquito*, (subida|aumento) (salarial|de sueldo), período de prueba,
      excedencia*]
