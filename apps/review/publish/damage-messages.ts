// What the Publish page says about a damaged history or list of masks.
export const damageMessages = {
  en: {
    history: 'A correction of this document is missing, is only in the cloud, or was changed on two computers at once.',
    masks: 'Nothing can be published, because the list of names that are hidden in the whole archive is damaged.',
    advice:
      'First let your sync program finish, and restore missing files from a backup if you have one. Repair then keeps the changes of both computers. A document that has lost a correction stays withheld until you have checked it.',
    remains:
      'This could not be repaired here. Tell your sync program to keep the whole archive on this computer, or restore the missing file from a backup.',
    repair: 'Repair',
    returned: 'This file was removed and imported again. Open this document and check it.',
    lost: 'A correction that may have hidden text is lost. Open this document and check it.',
  },
  da: {
    history: 'En rettelse til dette dokument mangler, findes kun i skyen eller er ændret på to computere samtidig.',
    masks: 'Intet kan offentliggøres, fordi listen over navne, der er skjult i hele arkivet, er beskadiget.',
    advice:
      'Lad først synkroniseringen blive færdig, og gendan manglende filer fra en sikkerhedskopi, hvis du har en. Reparér beholder derefter ændringerne fra begge computere. Et dokument, der har mistet en rettelse, holdes tilbage, til du har kontrolleret det.',
    remains:
      'Det kunne ikke repareres her. Bed dit synkroniseringsprogram om at beholde hele arkivet på denne computer, eller gendan den manglende fil fra en sikkerhedskopi.',
    repair: 'Reparér',
    returned: 'Filen er blevet fjernet og importeret igen. Åbn dokumentet, og kontrollér det.',
    lost: 'En rettelse, som kan have skjult tekst, er gået tabt. Åbn dokumentet, og kontrollér det.',
  },
};
